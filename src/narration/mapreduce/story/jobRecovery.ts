// Says how a change has made a finished job take longer, from the events that the run without the change lacks.
import { greatest } from 'd3-array'
import { findOperationById } from '../../../engine/kernel/world.ts'
import type { Sentence } from '../../../engine/record/stepNote.ts'
import { distinctItems } from '../../../engine/text/collections.ts'
import { fieldsOf } from '../../../engine/text/fields.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import { sumOfField } from '../../../protocols/collections.ts'
import type { MapReduceFact } from '../../../protocols/mapreduce/facts.ts'
import { listAffectedSteps } from '../../causes/experimentEvidence.ts'
import { isFault } from '../../causes/faultActions.ts'
import { nodesInSentence } from '../../nodesInSentence.ts'
import { say } from '../../sentence.ts'
import { explainTimeoutsOfJob, explainWaitOfJob, findJobEnd, findLastStepWithMilestone } from '../../story/jobFaults.ts'
import type { Cause } from '../../story/labStory.ts'
import { formatOutcomeTime } from '../../story/outcome.ts'
import { formatMapReduceTasks } from '../jobPhrases.ts'
import { explainSpeedChange, explainStragglerOfJob } from './jobStraggler.ts'
import { type FinishedJobRun, type JobRunSummary, summarizeJobRun } from './jobSummary.ts'

type JobCause = Cause<FinishedJobRun>
type WastedAttempts = JobRunSummary['wasted']

const MAX_NAMED_TASKS = 2

const endOf = (run: FinishedJobRun): number => findJobEnd(run)?.time_us ?? 0

export function explainTimeOfJob(run: FinishedJobRun, causes: readonly JobCause[]): Sentence | undefined {
  // If the conclusion names a fault, the mechanism must belong to a fault too.
  const faults = causes.filter(({ change }) => isFault(change))
  const finished = (faults.length > 0 ? faults : causes).filter(({ repeated }) => summarizeJobRun(repeated).isDone)
  const cause = greatest(finished, ({ repeated }) => endOf(run) - endOf(repeated))
  if (cause === undefined || endOf(run) <= endOf(cause.repeated)) return undefined
  const { action, step, settings } = cause.change
  if (settings?.includes('config.speculative')) return explainStragglerOfJob(run)?.mechanism
  const recovery = explainSlowInput(run, cause) ?? explainRepeatedTasks(run, cause)
  if (recovery) return recovery
  // A setting can expose the job to a fault, which then costs more time than the setting itself.
  if (settings) return explainTimeoutsOfJob(run, cause) ?? explainSlowerSetting(run, cause)
  return action?.do === 'slow'
    ? explainSpeedChange(run, step?.node ?? '')
    : explainWaitOfJob(run, cause, causes.length === 1)
}

function explainSlowerSetting(run: FinishedJobRun, { repeated }: JobCause): Sentence | undefined {
  const [now, other] = [summarizeJobRun(run), summarizeJobRun(repeated)]
  const [slots = 0, otherSlots = 0] = [now, other].map(({ master }) =>
    sumOfField(Object.values(master.workers), 'slots'),
  )
  const tasks = now.job?.maps.length ?? 0
  return slots < Math.min(tasks, otherSlots)
    ? [`the ${tasks} map tasks have to share ${formatCount(slots, 'slot')}`]
    : undefined
}

const listAffectedFactsBefore = (run: FinishedJobRun, cause: JobCause, end: number): MapReduceFact[] =>
  listAffectedSteps(run, cause).flatMap(({ index, facts }) => (index <= end ? (facts as MapReduceFact[]) : []))

/** Explains a job that has lost most of its time before its first task. */
function explainSlowInput(run: FinishedJobRun, cause: JobCause): Sentence | undefined {
  const [written, other] = [run, cause.repeated].map((one) => findLastStepWithMilestone(one, 'inputWritten'))
  if (!written || !other || 2 * (written.time_us - other.time_us) < endOf(run) - endOf(cause.repeated)) return undefined
  const timeouts = listAffectedFactsBefore(run, cause, written.index).filter(
    ({ kind }) => kind === 'timedOut' || kind === 'pipelineTimedOut',
  )
  const waits = timeouts.length > 0 ? `, with ${formatCount(timeouts.length, 'timeout')}` : ''
  return [`writing the input to HDFS took ${formatOutcomeTime(written.time_us)}${waits}`]
}

/** Returns a clause such as "map task 1 ran again on w3". */
function describeReruns(attempts: WastedAttempts): Sentence {
  const tasks = distinctItems(attempts.map(({ task }) => task.id)).sort()
  const workers = distinctItems(
    attempts.flatMap(({ task }) => task.attempts.findLast(({ state }) => state === 'done')?.worker ?? []),
  )
  const names = tasks.length > MAX_NAMED_TASKS ? `${tasks.length} tasks` : formatMapReduceTasks(tasks)
  return say`${names} ran again${workers.length === 1 ? say` on ${nodesInSentence(workers)}` : ''}`
}

function explainRepeatedTasks(run: FinishedJobRun, cause: JobCause): Sentence | undefined {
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
  if (workers.length > 1) return say`the master lost the work of ${workers.length} workers, so ${describeReruns(lost)}`
  const facts = listAffectedFactsBefore(run, cause, findJobEnd(run)?.index ?? 0)
  // The disk of a running worker is still there, so its output is lost only because the master takes it for dead.
  if (finished.length > 0 && cause.change.step?.kind === 'crash')
    return say`finished map output was only on the local disk of ${names}, so ${describeReruns(finished)}`
  if (lost.length > 0) {
    const hasRegistered = facts.some((fact) => fact.kind === 'workerRestartDetected' && fact.worker === workers[0])
    const event = hasRegistered
      ? say`worker ${names} registered again without its tasks`
      : say`the master marked ${names} dead`
    return say`${event}, so ${describeReruns(lost)}`
  }
  const failed = wasted.find(({ why }) => why)
  if (failed) return say`an attempt on ${nodesInSentence([failed.worker])} failed, so ${describeReruns([failed])}`
  const overtaken = wasted.filter(
    ({ state, worker }) => state === 'killed' && (action?.do !== 'slow' || worker === step?.node),
  )
  return overtaken.length > 0 && facts.some(({ kind }) => kind === 'backupsScheduled')
    ? say`the master waited for a straggler and then started a backup, so ${describeReruns(overtaken)}`
    : undefined
}
