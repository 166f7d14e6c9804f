import type { Step } from '../../../engine/record/step.ts'
import type { Sentence } from '../../../engine/record/stepNote.ts'
import { formatJobFailure, rootCauseOfFailure } from '../../../protocols/mapreduce/text/failures.ts'
import { nodesInSentence } from '../../nodesInSentence.ts'
import { joinSentences, nodeInSentence, say } from '../../sentence.ts'
import {
  explainMessageFaultOfJob,
  explainSilenceOfNode,
  findJobEnd,
  formatJobNode,
  measureJobDelay,
} from '../../story/jobFaults.ts'
import { formatMapReduceTasks } from '../jobPhrases.ts'
import { type FinishedJobRun, type JobRunSummary, summarizeJobRun } from './jobSummary.ts'

type WastedAttempts = JobRunSummary['wasted']

/** Groups the kinds of messages by the mechanism that makes up for their loss. */
const KINDS_BY_RECOVERY = {
  'a node is marked dead only after a long silence, and heartbeats are repeated': 'ping pong heartbeat',
  'the next heartbeat shows that the worker lacks the task, and the master resends it': 'assignMap assignReduce',
  'a worker repeats its report when the master pings it': 'mapDone reduceDone attemptFailed copied',
  'the reducer times out and fetches that map output again': 'fetch piece',
  'the next heartbeat shows the gap, and the master resends the map output locations': 'outputs',
  'the master uses only the first attempt that finishes': 'kill',
  'an HDFS write times out and continues with the datanodes that reply': 'write stored',
  'an HDFS read times out and tries the replicas again': 'read data',
  'it only confirms work that is already done': 'noted',
}

const RECOVERIES = Object.fromEntries(
  Object.entries(KINDS_BY_RECOVERY).flatMap(([recovery, kinds]) => kinds.split(' ').map((kind) => [kind, recovery])),
)

/** Returns a clause such as "map task 1 ran again on w3". */
function describeReruns(attempts: WastedAttempts, verb: string): Sentence {
  const tasks = [...new Set(attempts.map(({ task }) => task.id))].sort()
  const workers = new Set(
    attempts.flatMap(({ task }) => task.attempts.findLast(({ state }) => state === 'done')?.worker ?? []),
  )
  const where = workers.size === 1 ? nodesInSentence([...workers]) : 'other workers'
  const isBack = attempts.some(({ worker }) => workers.has(worker))
  return say`${tasks.length > 3 ? `${tasks.length} tasks` : formatMapReduceTasks(tasks)} ${isBack ? 'ran again' : say`${verb} ${where}`}`
}

/** Says why tasks ran more than once, as the rest of a conclusion after its outcome. */
export function explainWastedAttempts(run: FinishedJobRun, wasted: WastedAttempts): Sentence {
  const operationOf = ({ operation }: WastedAttempts[number]) =>
    run.recording.operationRecords.find((record) => record.operation.id === operation)
  const lost = wasted.filter(({ state, why }) => state === 'lost' || why?.kind === 'outputUnavailable')
  if (lost.length > 0) {
    const workers = [...new Set(lost.map(({ worker }) => worker))]
    const causes = workers.slice(-2).map((worker) => explainSilenceOfNode(run, worker, findJobEnd(run)?.index))
    // The master has recorded a map task as done before it lost the output.
    const finished = lost.filter(
      (attempt) => (operationOf(attempt)?.operation.result as { state: string } | undefined)?.state === 'done',
    )
    const running = lost.filter(({ task }) => !finished.some((other) => other.task === task))
    const moved = running.length > 0 ? describeReruns(running, 'moved to') : undefined
    const [worker] = finished.map((attempt) => attempt.worker)
    const disk = workers.length === 1 && worker ? say`the local disk of ${nodeInSentence(worker)}` : 'a local disk'
    const effect = worker
      ? say`Map output is kept only on ${disk}, so ${describeReruns(finished, 'ran again on')}${moved && workers.length === 1 ? say`; ${moved}` : ''}`
      : say`The master noticed the failure, so ${moved ?? ''}`
    return say`, although ${joinSentences(causes)}. ${effect}.`
  }
  const failed = wasted.find(({ why }) => why !== null)
  if (failed?.why) {
    const cause = rootCauseOfFailure(failed.why)
    const reason =
      'node' in cause
        ? explainSilenceOfNode(run, cause.node, operationOf(failed)?.returnedStep)
        : formatJobFailure(cause)
    return say`. An attempt on ${nodeInSentence(failed.worker)} failed (${reason}), so ${describeReruns([failed], 'ran again on')}.`
  }
  const overtaken = wasted.find(({ backup }) => !backup)
  if (overtaken === undefined)
    return say`. The master started a backup of a slow task, but the first attempt finished earlier.`
  const { worker } = overtaken
  const isSilent = run.recording.messages.some(({ to, lost }) => to === worker && lost && lost !== 'dropped')
  const cause = isSilent
    ? explainSilenceOfNode(run, worker)
    : say`the attempt on ${nodeInSentence(worker)} was a straggler`
  return say`, although ${cause}. A backup finished first, because ${describeReruns([overtaken], 'also ran on')}, so the job did not wait.`
}

/** Says what absorbed a fault after which no task ran again. */
export function explainAbsorbedFault(run: FinishedJobRun, fault: Step): Sentence {
  const { recording } = run
  const end = findJobEnd(run)?.index ?? 0
  const { node } = fault
  if (fault.messageId !== null) return explainMessageFaultOfJob(run, fault, RECOVERIES)
  const subject = node === null ? say`The network partition` : say`The crash of ${formatJobNode(node)}`
  if (fault.index > end) return say`${subject} came after the job had written its output to HDFS.`
  const isBlocking = recording.messages.some(
    ({ to, lost, endStep, message }) =>
      endStep < end &&
      (node === null ? lost === 'partition' : to === node && lost === 'receiverDown') &&
      !/ping|pong|heartbeat|register|kill|submitted/.test((message as { kind: string }).kind),
  )
  const isWorker = summarizeJobRun(run).workers.some(({ name }) => name === node)
  if (isBlocking && measureJobDelay(run) !== 0)
    return isWorker
      ? say`${subject} cost no task, but requests to it had to time out before HDFS or the master tried again.`
      : say`${subject} cost no task, but the requests that it blocked had to time out and be repeated.`
  return isWorker
    ? say`${subject} did no harm, because it held no running task and no map output that a reducer still needed.`
    : say`${subject} did no harm, because it blocked no message that the tasks had to wait for.`
}
