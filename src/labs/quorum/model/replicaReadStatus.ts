import type { Frame } from '../../../engine/record/frame.ts'
import { maxOverItems } from '../../../engine/text/collections.ts'
import type { QuorumNodeName } from '../../../protocols/quorum/messages.ts'
import { compareVersions, type ReplicaValue } from '../../../protocols/quorum/versions.ts'
import type { DisplayedQuorumGet } from './displayedOperations.ts'
import type { WriteMissedByRead } from './missedPut.ts'
import { messagesOfQuorumOperation } from './operationMessages.ts'

/** The status label of a replica, for each reason why a completed get did not return the value that it now holds. */
export const REPLICA_NOT_READ_REASON_LABELS = {
  notAsked: 'not asked',
  messageLost: 'read lost',
  answeredLate: 'late reply',
  updatedSince: 'updated',
} as const

/**
 * Determines why a get did not return a replica's current value: the get never asked the replica, the response was lost
 * or too late, or the replica received the value afterward. Returns undefined if there is nothing to explain.
 */
export function findWhyReplicaWasNotRead(
  frame: Frame,
  get: DisplayedQuorumGet | undefined,
  missed: WriteMissedByRead | undefined,
  name: QuorumNodeName,
  copy: ReplicaValue | undefined,
): keyof typeof REPLICA_NOT_READ_REASON_LABELS | undefined {
  if (get === undefined || get.status === 'pending' || copy === undefined) return undefined
  const counted = get.answers.find(({ from }) => from === name)
  if (counted !== undefined) return isNewer(copy, counted.copy) ? 'updatedSince' : undefined
  if (
    get.status !== 'ok' ||
    missed === undefined ||
    missed.isDropped ||
    compareVersions(copy.version, missed.version) < 0
  )
    return undefined
  const records = messagesOfQuorumOperation(frame, get.id)
  const [respondedCopy] = records.flatMap(({ from, message }) =>
    from === name && message.kind === 'answer' ? [message.copy] : [],
  )
  if (respondedCopy !== undefined && isNewer(copy, respondedCopy)) return 'updatedSince'
  const usedAnswers = records.filter(
    ({ from, message }) => message.kind === 'answer' && get.answers.some((answer) => answer.from === from),
  )
  const returnStep = maxOverItems(usedAnswers, ({ endStep }) => endStep)
  const hadWriteInTime = messagesOfQuorumOperation(frame, missed.id).some(
    ({ to, message, endStep, lost }) =>
      to === name && message.kind === 'write' && endStep <= returnStep && lost === undefined,
  )
  if (!missed.acks.includes(name) && !hadWriteInTime) return 'updatedSince'
  if (!get.asked.includes(name)) return 'notAsked'
  const isLost = records.some(({ from, to, lost }) => (from === name || to === name) && lost !== undefined)
  return isLost ? 'messageLost' : 'answeredLate'
}

const isNewer = (copy: ReplicaValue, than: ReplicaValue | null) =>
  than === null || compareVersions(copy.version, than.version) > 0
