import type { Step } from '../../../engine/record/step.ts'
import { sentenceToText } from '../../../engine/record/stepNote.ts'
import { distinctItems } from '../../../engine/text/collections.ts'
import { say } from '../../sentence.ts'
import type { Conclusion } from '../../story/labStory.ts'
import { isShortEnoughForConclusion } from '../../story/storyParts.ts'
import { describeAbsorbedHdfsFault } from './absorbedFaults.ts'
import type { FinishedHdfsRun } from './hdfsRun.ts'
import {
  describeDuplicateRecord,
  describeFailedHdfsRequest,
  describeRetriedHdfsRequest,
  describeSuccessfulHdfsRequest,
  describeTruncatedHdfsFile,
  type HdfsFileRequest,
  type HdfsRequestTimeout,
  listHdfsFileRequests,
  listHdfsRequestTimeouts,
} from './requestOutcomes.ts'
import {
  describeEndedBlockOutage,
  describeHdfsBalancing,
  describeHdfsReplication,
  describeUnavailableHdfsData,
} from './storageOutcomes.ts'

/**
 * A repair, a new request or a datanode's crash after successful requests asks a new question, so the conclusion leads
 * with the events from that step on.
 */
function findFirstRelevantStep(run: FinishedHdfsRun): number {
  const { changes } = run
  const isLateCrash = ({ kind, index, node }: Step) =>
    kind === 'crash' &&
    run.end.state(node ?? '')?.role === 'worker' &&
    listHdfsFileRequests(run).every(({ lastStep, hasSucceeded }) => hasSucceeded && lastStep < index)
  const latest =
    changes.findLast(({ step }) => ['command', 'recover', 'heal'].includes(step.kind) || isLateCrash(step)) ??
    changes[0]
  return latest?.step.index ?? 0
}

/** Finds the first timeout that the user's changes caused. Without changes, any timeout counts. */
export function findHdfsTimeoutAfterChange(run: FinishedHdfsRun): HdfsRequestTimeout | undefined {
  const { changes } = run
  const since = findFirstRelevantStep(run)
  return listHdfsFileRequests(run)
    .flatMap((request) => (request.lastStep >= since ? listHdfsRequestTimeouts(run, request) : []))
    .find(
      ({ request, fault }) =>
        changes.length === 0 ||
        fault.lost !== 'receiverDown' ||
        changes.some(
          ({ step }) => step.index === request.firstStep || (step.kind === 'crash' && step.node === fault.to),
        ),
    )
}

/** The sentence after a failed request, for each kind of unavailable data. */
const CONSEQUENCES: Readonly<Record<string, string>> = {
  namenodeUnavailable: 'The datanodes keep their blocks, but the client cannot find them.',
  blockUnavailable:
    'A block without a live replica cannot be re-replicated, so it is unavailable, and lost if its disks are destroyed.',
}

/** Returns the sentences that are true of a run, the most important first. */
function listFindings(run: FinishedHdfsRun): (Conclusion | undefined | false)[] {
  const since = findFirstRelevantStep(run)
  const requests = listHdfsFileRequests(run)
  const change = run.changes.at(-1)?.step
  // The client's card shows only the latest request, so the figure must go back to an earlier failure or user request.
  const showRequest = (
    { firstStep, lastStep, command, operation, hasSucceeded }: HdfsFileRequest,
    conclusion: Conclusion,
  ): Conclusion =>
    operation &&
    (firstStep === change?.index || !hasSucceeded || conclusion.lostMessage !== undefined) &&
    requests.some((later) => later.operation && later.lastStep > lastStep)
      ? {
          ...conclusion,
          moment: {
            step: lastStep,
            subject: `${firstStep === change?.index ? 'your' : hasSucceeded ? 'the delayed' : 'the failed'} ${command.do} request`,
          },
        }
      : conclusion
  const failed = requests.filter(({ hasSucceeded }) => !hasSucceeded)
  const failure = failed.find(({ lastStep }) => lastStep >= since)
  const unavailable = describeUnavailableHdfsData(run)
  const replication = unavailable === undefined && describeHdfsReplication(run)
  // If later crashes have made data unavailable, that matters more than a request that had failed before them.
  const isFailureOld = unavailable && change && failed.every(({ lastStep }) => lastStep < change.index)
  if (failure !== undefined && !isFailureOld) {
    const next = failed.slice(failed.indexOf(failure) + 1).find(({ subject }) => subject !== failure.subject)
    const text = next ? `${next.subject} failed too.` : CONSEQUENCES[unavailable?.kind ?? '']
    return [
      showRequest(failure, describeFailedHdfsRequest(run, failure)),
      text !== undefined && { kind: 'consequence', says: [text] },
    ]
  }
  const asked = requests.find(({ firstStep }) => firstStep === change?.index)
  const timeout = findHdfsTimeoutAfterChange(run)
  const lostMessage = timeout?.fault.lost === 'dropped' ? timeout.fault.id : undefined
  const retried =
    timeout?.request.hasSucceeded &&
    showRequest(timeout.request, { ...describeRetriedHdfsRequest(timeout), lostMessage })
  const outage = describeEndedBlockOutage(run, since)
  const wait = run.facts('primaryUnavailable')?.find(({ step }) => step.index > since)?.fact
  const answered = !retried && asked?.hasSucceeded && showRequest(asked, describeSuccessfulHdfsRequest(run, asked))
  const [earlier] = failed
  const absorbed = change && !(unavailable || outage || timeout) && describeAbsorbedHdfsFault(run, change)
  const balancing = describeHdfsBalancing(run)
  return [
    answered,
    change?.kind === 'command' && asked === undefined && balancing,
    unavailable,
    !unavailable && outage,
    retried,
    retried &&
      wait && {
        kind: 'leaseAwaited',
        says: say`The namenode could name a new primary only after the lease of ${wait.holder} had expired.`,
      },
    timeout && describeDuplicateRecord(run, timeout.request),
    absorbed,
    absorbed && failed.map((request) => describeTruncatedHdfsFile(run, request)).find(Boolean),
    earlier && (unavailable || outage || answered)
      ? { kind: 'earlierFailure', says: say`${earlier.subject.replace('The', 'An earlier')} had failed.` }
      : earlier && describeFailedHdfsRequest(run, earlier),
    replication && replication.kind === 'underReplicated' && replication,
    asked === undefined && balancing,
    replication,
  ]
}

export function concludeHdfsRun(run: FinishedHdfsRun): Conclusion {
  const [first, second] = distinctItems(listFindings(run)).filter(Boolean) as [Conclusion, Conclusion?]
  // Only the first sentence keeps its highlight.
  const rest = second?.says.map((part) => (typeof part === 'object' && 'node' in part ? part : sentenceToText([part])))
  // With a moment, the figure shows an earlier step than the second sentence describes.
  const isAboutEnd = first.moment && !['consequence', 'leaseAwaited'].includes(second?.kind ?? '')
  if (isAboutEnd && ['replicated', 'reReplicated'].includes(second?.kind ?? '')) return first
  const says = rest ? say`${first.says} ${isAboutEnd ? 'End of the run: ' : ''}${rest}` : first.says
  return isShortEnoughForConclusion(says) ? { ...first, says } : first
}
