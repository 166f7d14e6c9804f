import { findOperationById } from '../../../engine/kernel/world.ts'
import type { Step } from '../../../engine/record/step.ts'
import type { Sentence } from '../../../engine/record/stepNote.ts'
import { distinctItems } from '../../../engine/text/collections.ts'
import { fieldsOf } from '../../../engine/text/fields.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import type { MapReduceFact } from '../../../protocols/mapreduce/facts.ts'
import type { MapReduceMessage } from '../../../protocols/mapreduce/messages.ts'
import { formatJobFailure, rootCauseOfFailure } from '../../../protocols/mapreduce/text/failures.ts'
import { listAffectedSteps } from '../../causes/experimentEvidence.ts'
import { nodesInSentence } from '../../nodesInSentence.ts'
import { nodeInSentence, say } from '../../sentence.ts'
import { altersOutcomePart, explainWaitOfJob, findJobEnd, type JobMechanism } from '../../story/jobFaults.ts'
import { formatMapReduceTasks } from '../jobPhrases.ts'
import { findWeakestOutputBlock } from './jobOutcome.ts'
import { explainSpeedChange } from './jobStraggler.ts'
import { type FinishedJobRun, type JobRunSummary, summarizeJobRun } from './jobSummary.ts'

type WastedAttempts = JobRunSummary['wasted']

/** Why each kind of lost message is repeated. */
const JOB_MESSAGE_RECOVERIES = {
  'assignMap|assignReduce': 'the next heartbeat showed that the worker lacked the task',
  'mapDone|reduceDone|attemptFailed': 'a worker repeats its report when the master pings it',
  'fetch|piece': 'the reducer timed out and fetched that map output again',
}

/** Returns a clause such as "map task 1 ran again on w3". */
function describeReruns(attempts: WastedAttempts, verb: string): Sentence {
  const tasks = distinctItems(attempts.map(({ task }) => task.id)).sort()
  const workers = new Set(
    attempts.flatMap(({ task }) => task.attempts.findLast(({ state }) => state === 'done')?.worker ?? []),
  )
  const where = workers.size === 1 ? nodesInSentence([...workers]) : 'other workers'
  const isBack = attempts.some(({ worker }) => workers.has(worker))
  return say`${tasks.length > 3 ? `${tasks.length} tasks` : formatMapReduceTasks(tasks)} ${isBack ? 'ran again' : say`${verb} ${where}`}`
}

/** Says how a fault has affected a finished job, from the events that need the fault. */
export function explainEffectOfJobFault(
  run: FinishedJobRun,
  experiment: FinishedJobRun['experiments'][number],
): JobMechanism | undefined {
  const { change, repeated } = experiment
  const affected = listAffectedSteps(run, experiment)
  const findStep = (matches: (fact: MapReduceFact) => boolean) =>
    affected.find(({ facts }) => (facts as readonly MapReduceFact[]).some(matches))
  const node = change.action?.node === undefined ? undefined : change.step?.node
  // A fault can also move tasks to a worker that fails for another reason. That failure is not its mechanism.
  const known = summarizeJobRun(repeated).wasted
  const crashed = run.recording.steps.filter(({ kind }) => kind === 'crash').map((step) => step.node)
  const wasted = summarizeJobRun(run).wasted.filter(({ worker, backup, state, task, why }) => {
    const hasOtherReason =
      (!why && crashed.includes(worker)) ||
      known.some((old) => old.worker === worker && (!why || old.task.id === task.id))
    return !(backup && state === 'killed') && (worker === node || !hasOtherReason)
  })
  const lost = wasted.filter(({ state, why }) => state === 'lost' || why?.kind === 'outputUnavailable')
  const workers = distinctItems(lost.map(({ worker }) => worker)).filter((worker) => !node || worker === node)
  const failed = wasted.find(({ why }) => why && why.kind !== 'outputUnavailable')
  const overtaken = wasted.filter(({ state, worker }) => state === 'killed' && (!node || worker === node))
  const [worker] = workers
  if (worker) {
    const restart = findStep((fact) => fact.kind === 'workerRestartDetected' && fact.worker === worker)
    const attempts = lost.filter((attempt) => workers.includes(attempt.worker))
    return {
      says:
        workers.length > 1
          ? say`Work was lost on ${workers.length} workers, so ${describeReruns(attempts, 'ran again on')}`
          : explainLostWork(run, worker, attempts, restart),
      step: restart ?? findStep(({ kind }) => kind === 'tasksRequeued' || kind === 'unfetchableMapRequeued'),
    }
  }
  if (failed?.why)
    return {
      says: say`An attempt on ${nodeInSentence(failed.worker)} failed, because ${formatJobFailure(rootCauseOfFailure(failed.why))}, so ${describeReruns([failed], 'ran again on')}`,
      step: findStep(({ kind }) => kind === 'attemptFailureReceived'),
    }
  const backup = findStep(({ kind }) => kind === 'backupsScheduled')
  if (backup && overtaken.length > 0)
    return {
      says: say`The master starts a backup of a straggler, so ${describeReruns(overtaken, 'also ran on')} and finished there first`,
      step: backup,
    }
  const slowed = node && change.action?.do === 'slow' && explainSpeedChange(run, node)
  if (slowed) return { says: slowed, step: undefined }
  const wait = explainWaitOfJob(run, experiment, JOB_MESSAGE_RECOVERIES)
  const weakest = findWeakestOutputBlock(run)
  if (wait || !weakest || altersOutcomePart(experiment, 'time') || !altersOutcomePart(experiment, 'replicas'))
    return wait
  const isLate = (change.step?.index ?? 0) > (findJobEnd(run)?.index ?? 0)
  return {
    says: say`${isLate ? 'The job had already stored its output in HDFS' : 'No task had to wait'}, but output file ${weakest.file} now has only ${formatCount(weakest.live.length, 'live replica')}`,
    step: undefined,
  }
}

/** @param restart the step at which the master learned of the worker's restart, if it did so before its timeout. */
function explainLostWork(
  run: FinishedJobRun,
  worker: string,
  lost: WastedAttempts,
  restart: Step | undefined,
): Sentence {
  const name = nodeInSentence(worker)
  // The operation of a map attempt keeps the result `done` even if the output is lost later.
  const finished = lost.filter(
    ({ operation }) => fieldsOf(findOperationById(run.end.operations, operation)?.result).state === 'done',
  )
  const running = lost.filter(({ task }) => !finished.some((other) => other.task === task))
  const moved = describeReruns(running, 'moved to')
  if (finished.length > 0)
    return say`Finished map output was only on the local disk of ${name}${restart ? ', which lost it in the restart' : ''}, so ${describeReruns(finished, 'ran again on')}${running.length > 0 ? say`; ${moved}` : ''}`
  if (!restart) return say`The master reassigns the tasks of a worker that it has marked dead, so ${moved}`
  const tasks = formatMapReduceTasks(distinctItems(running.map(({ task }) => task.id)))
  const assignments = run.recording.messages.filter(
    ({ to, message, sentStep }) =>
      to === worker && sentStep < restart.index && (message as MapReduceMessage).kind.startsWith('assign'),
  )
  const isUnsent = assignments.slice(-running.length).every(({ lost }) => lost === 'receiverDown')
  return say`Worker ${name} ${isUnsent ? `was down when the master sent it ${tasks}` : `lost its work on ${tasks}`}; it restarted before the timeout and registered, so the master assigned ${running.length > 1 ? 'the tasks' : 'the task'} again`
}
