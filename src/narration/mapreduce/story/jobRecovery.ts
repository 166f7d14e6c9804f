// Says how a change has made a finished job take longer, from the events that the run without the change lacks.

import { greatest } from 'd3-array'
import { findOperationById } from '../../../engine/kernel/world.ts'
import type { Sentence } from '../../../engine/record/stepNote.ts'
import { distinctItems } from '../../../engine/text/collections.ts'
import { fieldsOf } from '../../../engine/text/fields.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import type { MapReduceFact } from '../../../protocols/mapreduce/facts.ts'
import { listAffectedSteps } from '../../causes/experimentEvidence.ts'
import { isFault } from '../../causes/faultActions.ts'
import { nodesInSentence } from '../../nodesInSentence.ts'
import { say } from '../../sentence.ts'
import { explainTimeoutsOfJob, explainWaitOfJob, findJobEnd, findLastStepWithMilestone } from '../../story/jobFaults.ts'
import type { Cause, RunEvent } from '../../story/labStory.ts'
import { formatOutcomeTime } from '../../story/outcome.ts'
import { eventAt } from '../../story/storyParts.ts'
import { formatMapReduceTasks } from '../jobPhrases.ts'
import { explainSpeedChange, explainStragglerOfJob } from './jobStraggler.ts'
import { type FinishedJobRun, type JobRunSummary, summarizeJobRun } from './jobSummary.ts'

type JobCause = Cause<FinishedJobRun>
type WastedAttempts = JobRunSummary['wasted']

const MAX_NAMED_TASKS = 2

const endOf = (run: FinishedJobRun): number => findJobEnd(run)?.time_us ?? 0

export function explainTimeOfJob(run: FinishedJobRun, causes: readonly JobCause[]): RunEvent[] {
  // If the conclusion names a fault, the mechanism must belong to a fault too.
  const faults = causes.filter(({ change }) => isFault(change))
  const finished = (faults.length > 0 ? faults : causes).filter(({ repeated }) => summarizeJobRun(repeated).isDone)
  const cause = greatest(finished, ({ repeated }) => endOf(run) - endOf(repeated))
  if (cause === undefined || endOf(run) <= endOf(cause.repeated)) return []
  const { action, step, settings } = cause.change
  if (settings?.includes('config.speculative')) return explainStragglerOfJob(run)?.mechanisms ?? []
  const recovery = [...explainSlowInput(run, cause), ...explainRepeatedTasks(run, cause)]
  // A setting can expose the job to a fault, which then costs more time than the setting itself.
  if (settings) return [...recovery, ...explainTimeoutsOfJob(run, cause)]
  return [
    ...recovery,
    ...(action?.do === 'slow'
      ? explainSpeedChange(run, step?.node ?? '')
      : explainWaitOfJob(run, cause, causes.length === 1)),
  ]
}

const listAffectedFactsBefore = (run: FinishedJobRun, cause: JobCause, end: number): MapReduceFact[] =>
  listAffectedSteps(run, cause).flatMap(({ index, facts }) => (index <= end ? (facts as MapReduceFact[]) : []))

/** Explains a job that has lost most of its time before its first task. */
function explainSlowInput(run: FinishedJobRun, cause: JobCause): RunEvent[] {
  const [written, other] = [run, cause.repeated].map((one) => findLastStepWithMilestone(one, 'inputWritten'))
  if (!written || !other || 2 * (written.time_us - other.time_us) < endOf(run) - endOf(cause.repeated)) return []
  const timeouts = listAffectedFactsBefore(run, cause, written.index).filter(
    ({ kind }) => kind === 'timedOut' || kind === 'pipelineTimedOut',
  )
  const waits = timeouts.length > 0 ? `, with ${formatCount(timeouts.length, 'timeout')}` : ''
  return eventAt(written.index, [`writing the input to HDFS took ${formatOutcomeTime(written.time_us)}${waits}`], true)
}

/** Completes a clause with "so map task 1 ran again on w3". The event is the start of that repetition. */
function describeReruns({ recording }: FinishedJobRun, start: Sentence, attempts: WastedAttempts): RunEvent[] {
  const tasks = distinctItems(attempts.map(({ task }) => task.id)).sort()
  const repetitions = attempts.flatMap(({ task }) => task.attempts.findLast(({ state }) => state === 'done') ?? [])
  const workers = distinctItems(repetitions.map(({ worker }) => worker))
  const names = tasks.length > MAX_NAMED_TASKS ? `${tasks.length} tasks` : formatMapReduceTasks(tasks)
  const step = recording.operationRecords.find(
    ({ operation }) => operation.id === repetitions[0]?.operation,
  )?.invokedStep
  return eventAt(
    step,
    say`${start}, so ${names} ran again${workers.length === 1 ? say` on ${nodesInSentence(workers)}` : ''}`,
  )
}

function explainRepeatedTasks(run: FinishedJobRun, cause: JobCause): RunEvent[] {
  const known = summarizeJobRun(cause.repeated).wasted
  const { action, step } = cause.change
  // A fault can also move tasks to a worker that fails for another reason. That failure is not its mechanism.
  const otherCrashes = run.recording.steps.filter(({ kind, node }) => kind === 'crash' && step && node !== step.node)
  const wasted = summarizeJobRun(run).wasted.filter(
    ({ worker, backup, state, task, why }) =>
      !(backup && state === 'killed') &&
      (why || !otherCrashes.some(({ node }) => node === worker)) &&
      !known.some((old) => old.worker === worker && old.task.id === task.id),
  )
  const lost = wasted.filter(({ state, why }) => state === 'lost' || why?.kind === 'outputUnavailable')
  const workers = distinctItems(lost.map(({ worker }) => worker))
  const names = nodesInSentence(workers)
  // The operation of a map attempt keeps the result `done` even if the output is lost later.
  const finished = lost.filter(
    ({ operation }) => fieldsOf(findOperationById(run.end.operations, operation)?.result).state === 'done',
  )
  if (workers.length > 1) return describeReruns(run, say`the master lost the work of ${workers.length} workers`, lost)
  const facts = listAffectedFactsBefore(run, cause, findJobEnd(run)?.index ?? 0)
  // The disk of a running worker is still there, so its output is lost only because the master takes it for dead.
  if (finished.length > 0 && cause.change.step?.kind === 'crash')
    return describeReruns(run, say`finished map output was only on the local disk of ${names}`, finished)
  if (lost.length > 0) {
    const hasRegistered = facts.some((fact) => fact.kind === 'workerRestartDetected' && fact.worker === workers[0])
    const event = hasRegistered
      ? say`worker ${names} registered again without its tasks`
      : say`the master marked ${names} dead`
    return describeReruns(run, event, lost)
  }
  const failed = wasted.find(({ why }) => why)
  if (failed) return describeReruns(run, say`an attempt on ${nodesInSentence([failed.worker])} failed`, [failed])
  const overtaken = wasted.filter(
    ({ state, worker }) => state === 'killed' && (action?.do !== 'slow' || worker === step?.node),
  )
  return overtaken.length > 0 && facts.some(({ kind }) => kind === 'backupsScheduled')
    ? describeReruns(run, say`the master waited for a straggler and then started a backup`, overtaken)
    : []
}
