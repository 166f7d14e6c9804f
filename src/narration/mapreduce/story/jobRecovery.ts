import type { Address } from '../../../engine/kernel/role.ts'
import { findOperationById } from '../../../engine/kernel/world.ts'
import type { Sentence } from '../../../engine/record/stepNote.ts'
import { distinctItems } from '../../../engine/text/collections.ts'
import { formatJobFailure, rootCauseOfFailure } from '../../../protocols/mapreduce/text/failures.ts'
import { nodesInSentence } from '../../nodesInSentence.ts'
import { joinSentences, nodeInSentence, say } from '../../sentence.ts'
import { explainSilenceOfNode, findJobEnd } from '../../story/jobFaults.ts'
import { formatMapReduceTasks } from '../jobPhrases.ts'
import type { FinishedJobRun, JobRunSummary } from './jobSummary.ts'

type WastedAttempts = JobRunSummary['wasted']

/** How a job makes up for each kind of lost message. */
export const JOB_MESSAGE_RECOVERIES = {
  'ping|pong|heartbeat': 'a node is marked dead only after a long silence, and heartbeats are repeated',
  'assignMap|assignReduce': 'the next heartbeat shows that the worker lacks the task, and the master resends it',
  'mapDone|reduceDone|attemptFailed|copied': 'a worker repeats its report when the master pings it',
  'fetch|piece': 'the reducer times out and fetches that map output again',
  outputs: 'the next heartbeat shows the gap, and the master resends the map output locations',
  kill: 'the master uses only the first attempt that finishes',
  'write|stored': 'an HDFS write times out and continues with the datanodes that reply',
  'read|data': 'an HDFS read times out and tries the replicas again',
  'noted|received': 'it only confirms work that is already done',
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

/** Returns the failure that made tasks run more than once, and a sentence about the recovery. */
export function explainWastedAttempts(run: FinishedJobRun, wasted: WastedAttempts): [Sentence, Sentence] {
  const silenceOf = (node: Address) => explainSilenceOfNode(run, node, findJobEnd(run)?.index)
  const lost = wasted.filter(({ state, why }) => state === 'lost' || why?.kind === 'outputUnavailable')
  const workers = distinctItems(lost.map(({ worker }) => worker))
  if (workers.length > 1)
    return [
      joinSentences(workers.slice(-2).map(silenceOf)),
      say`Work was lost on ${workers.length} workers, so ${describeReruns(lost, 'ran again on')}`,
    ]
  const [worker] = workers
  if (worker) {
    // The operation of a map attempt keeps the result `done` even if the output is lost later.
    const finished = lost.filter(
      ({ operation }) =>
        (findOperationById(run.end.operations, operation)?.result as { state: string } | undefined)?.state === 'done',
    )
    const running = lost.filter(({ task }) => !finished.some((other) => other.task === task))
    const moved = describeReruns(running, 'moved to')
    return [
      silenceOf(worker),
      finished.length > 0
        ? say`Finished map output was only on the local disk of ${nodeInSentence(worker)}, so ${describeReruns(finished, 'ran again on')}${running.length > 0 ? say`; ${moved}` : ''}`
        : say`The master reassigns the tasks of a worker that it has marked dead, so ${moved}`,
    ]
  }
  const attempt = wasted.find(({ why }) => why) ?? (wasted[0] as WastedAttempts[number])
  const where = nodeInSentence(attempt.worker)
  if (attempt.why) {
    const cause = rootCauseOfFailure(attempt.why)
    return [
      'node' in cause ? silenceOf(cause.node) : say`an HDFS request failed (${formatJobFailure(cause)})`,
      say`This made a task fail on ${where}, and the master retries failed tasks, so ${describeReruns([attempt], 'ran again on')}`,
    ]
  }
  const isSilent = run.recording.messages.some(({ to, lost }) => to === attempt.worker && lost && lost !== 'dropped')
  const overtaken = wasted.filter(({ worker, backup }) => worker === attempt.worker && !backup)
  if (overtaken.length > 1 && !isSilent)
    return [
      say`the tasks on ${where} were stragglers`,
      say`The master started backups, so ${describeReruns(overtaken, 'also ran on')}`,
    ]
  return [
    isSilent ? silenceOf(attempt.worker) : say`the task on ${where} was a straggler`,
    say`The master started a backup, so ${describeReruns([attempt], 'also ran on')}, and the backup finished first`,
  ]
}
