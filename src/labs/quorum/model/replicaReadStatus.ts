import type { Frame } from '../../../engine/record/frame.ts'
import type { QuorumMessage, QuorumNodeName } from '../../../protocols/quorum/messages.ts'
import { compareVersions, type ReplicaValue } from '../../../protocols/quorum/versions.ts'
import type { ReadViewModel } from './displayedOperations.ts'
import type { WriteMissedByRead } from './missedPut.ts'
import { messagesOfQuorumOperation } from './operationMessages.ts'

/** The reason why a completed get did not return the value that a replica now holds. */
interface ReplicaNotReadReason {
  readonly kind: 'notAsked' | 'messageLost' | 'answeredLate' | 'updatedSince'
  /** Whether the replica had the value that the get should have returned. */
  readonly isMissed: boolean
}

export const NOT_READ_REASON_LABELS: Readonly<Record<ReplicaNotReadReason['kind'], string>> = {
  notAsked: 'not asked',
  messageLost: 'no reply',
  answeredLate: 'too late',
  updatedSince: 'updated',
}

const UPDATED_SINCE: ReplicaNotReadReason = { kind: 'updatedSince', isMissed: false }

/**
 * Determines why a get did not return a replica's current value: the get never asked the replica, the response was lost
 * or too late, or the replica received the value afterward. Returns undefined if there is nothing to explain.
 */
export function findWhyReplicaWasNotRead(
  frame: Frame<unknown>,
  get: ReadViewModel | undefined,
  missed: WriteMissedByRead | undefined,
  name: QuorumNodeName,
  copy: ReplicaValue | undefined,
): ReplicaNotReadReason | undefined {
  if (get?.status !== 'ok' || copy === undefined) return undefined
  const counted = get.answers.find(({ from }) => from === name)
  if (counted !== undefined) return isNewer(copy, counted.copy) ? UPDATED_SINCE : undefined
  if (missed === undefined || missed.isDropped || compareVersions(copy.version, missed.version) < 0) return undefined
  const records = messagesOfQuorumOperation(frame, get.id)
  const answer = records.find(({ from, message }) => from === name && kindOf(message) === 'answer')
  const respondedCopy = answer && (answer.message as Extract<QuorumMessage, { kind: 'answer' }>).copy
  if (respondedCopy !== undefined && isNewer(copy, respondedCopy)) return UPDATED_SINCE
  if (!missed.acks.includes(name) && !hadReceivedWriteBy(returnStep(frame, get), frame, missed, name))
    return UPDATED_SINCE
  if (!get.asked.includes(name)) return { kind: 'notAsked', isMissed: true }
  const isLost = records.some(({ from, to, lost }) => (from === name || to === name) && lost !== undefined)
  return { kind: isLost ? 'messageLost' : 'answeredLate', isMissed: true }
}

const kindOf = (message: unknown) => (message as QuorumMessage).kind

const isNewer = (copy: ReplicaValue, than: ReplicaValue | null) =>
  than === null || compareVersions(copy.version, than.version) > 0

/** Whether a put's write had reached a replica by the given step. */
function hadReceivedWriteBy(
  step: number,
  frame: Frame<unknown>,
  { id }: WriteMissedByRead,
  name: QuorumNodeName,
): boolean {
  return messagesOfQuorumOperation(frame, id).some(
    ({ to, message, endStep, lost }) =>
      to === name && kindOf(message) === 'write' && endStep <= step && lost === undefined,
  )
}

/** Returns the step in which the last response used by a get arrived. */
function returnStep(frame: Frame<unknown>, { id, answers }: ReadViewModel): number {
  const ends = messagesOfQuorumOperation(frame, id).flatMap(({ from, message, endStep }) =>
    kindOf(message) === 'answer' && answers.some((answer) => answer.from === from) ? [endStep] : [],
  )
  return Math.max(...ends)
}
