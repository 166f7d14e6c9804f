import type { MessageRecord } from '../../../engine/record/step.ts'
import { sentenceToText } from '../../../engine/record/stepNote.ts'
import { say } from '../../sentence.ts'
import type { Conclusion } from '../../story/labStory.ts'
import { describeAbsorbedHdfsFault } from './absorbedFaults.ts'
import type { FinishedHdfsRun } from './hdfsRun.ts'
import {
  describeDuplicateRecord,
  describeFailedHdfsRequest,
  describeRetriedHdfsRequest,
  describeSuccessfulHdfsRequest,
  findHdfsRequestTimeout,
  type HdfsRequestTimeout,
  listHdfsFileRequests,
} from './requestOutcomes.ts'
import {
  describeEndedBlockOutage,
  describeHdfsBalancing,
  describeHdfsReplication,
  describeUnavailableHdfsData,
} from './storageOutcomes.ts'

const MAX_CONCLUSION_LENGTH = 260

/** A repair or a new request asks a new question, so the conclusion leads with the events from that step on. */
function findFirstRelevantStep({ changes }: FinishedHdfsRun): number {
  const latest = changes.findLast(({ step }) => ['command', 'recover', 'heal'].includes(step.kind)) ?? changes[0]
  return latest?.step.index ?? 0
}

/** Finds the first timeout that the user's changes caused. Without changes, any timeout counts. */
export function findHdfsTimeoutAfterChange(run: FinishedHdfsRun): HdfsRequestTimeout | undefined {
  const { changes } = run
  const since = findFirstRelevantStep(run)
  for (const request of listHdfsFileRequests(run)) {
    const isDueToUser = ({ lost, to }: MessageRecord) =>
      changes.length === 0 ||
      lost !== 'receiverDown' ||
      changes.some(({ step }) => step.index === request.firstStep || (step.kind === 'crash' && step.node === to))
    const timeout = request.lastStep >= since ? findHdfsRequestTimeout(run, request, isDueToUser) : undefined
    if (timeout !== undefined) return timeout
  }
  return undefined
}

/** Returns the sentences that are true of a run, the most important first. */
function listFindings(run: FinishedHdfsRun): (Conclusion | undefined | false)[] {
  const since = findFirstRelevantStep(run)
  const requests = listHdfsFileRequests(run)
  const failed = requests.filter(({ hasSucceeded }) => !hasSucceeded)
  const failure = failed.find(({ lastStep }) => lastStep >= since)
  const unavailable = describeUnavailableHdfsData(run)
  const replication = unavailable === undefined && describeHdfsReplication(run)
  if (failure !== undefined) {
    const next = failed.slice(failed.indexOf(failure) + 1).find(({ subject }) => subject !== failure.subject)
    const says = next
      ? say`${next.subject} failed too.`
      : unavailable?.kind === 'blockUnavailable' &&
        say`The namenode cannot re-replicate a block that has no live replica.`
    return [describeFailedHdfsRequest(run, failure), says && { kind: 'consequence', says }, unavailable]
  }
  const change = run.changes.at(-1)?.step
  const asked = requests.find(({ firstStep }) => firstStep === change?.index)
  const timeout = findHdfsTimeoutAfterChange(run)
  const retried = timeout?.request.hasSucceeded && describeRetriedHdfsRequest(timeout)
  const outage = describeEndedBlockOutage(run, since)
  const appended = timeout?.request ?? requests.find(({ lastStep }) => lastStep >= since)
  const answered = !retried && asked?.hasSucceeded && describeSuccessfulHdfsRequest(run, asked)
  const balancing = describeHdfsBalancing(run)
  return [
    answered,
    change?.kind === 'command' && asked === undefined && balancing,
    unavailable,
    !unavailable && outage,
    retried,
    appended && describeDuplicateRecord(run, appended),
    change && !(unavailable || outage || timeout) && describeAbsorbedHdfsFault(run, change),
    failed[0] && describeFailedHdfsRequest(run, failed[0]),
    replication && replication.kind === 'underReplicated' && replication,
    asked === undefined && balancing,
    replication,
  ]
}

export function concludeHdfsRun(run: FinishedHdfsRun): Conclusion {
  const [first, second] = [...new Set(listFindings(run))].filter(Boolean) as [Conclusion, Conclusion?]
  // Only the first sentence keeps its highlight.
  const rest = second?.says.map((part) => (typeof part === 'object' && 'node' in part ? part : sentenceToText([part])))
  const says = rest ? say`${first.says} ${rest}` : first.says
  return sentenceToText(says).length > MAX_CONCLUSION_LENGTH ? first : { kind: first.kind, says }
}
