import { formatQuorumSize } from '../../narration/quorum/phrases.ts'
import type { QuorumConfig } from '../../protocols/quorum/config.ts'
import {
  formatQuorumMessage,
  formatReplicaValue,
  type HandoffHint,
  type QuorumMessage,
  type QuorumOperationState,
  type QuorumOperationStatus,
} from '../../protocols/quorum/messages.ts'
import { formatVectorClock, type ReplicaValue, type WriteVersion } from '../../protocols/quorum/versions.ts'
import { truncateLabel } from '../../scene/graphics/fitText.ts'

/** The read repair policy. It determines the label of the messages that a get writes to outdated replicas. */
export type ReadRepairPolicy = QuorumConfig['read']

/** Returns the short label that is drawn on a message in the figure. */
export function formatShortQuorumMessageLabel(
  message: QuorumMessage,
  read: ReadRepairPolicy = 'none',
  showsTimestamp = false,
): string {
  const whole = formatQuorumMessage(message)
  const siblings = message.kind === 'answer' ? message.copy?.siblings : undefined
  // Siblings often start alike, so a truncated list would hide their difference.
  const text = siblings && whole.length > 10 ? `${siblings.length + 1} siblings` : truncateLabel(whole, 10)
  if (showsTimestamp && message.kind === 'answer' && message.copy)
    return `${text}, ${Math.round(message.copy.version.timestamp_us / 1000)} ms`
  if (message.kind === 'stored') return 'ack'
  if (message.kind === 'repair') return `${read === 'writeBack' ? 'write back' : 'repair'} ${text}`
  if (message.kind === 'write' && message.home !== undefined) return `${text} for ${truncateLabel(message.home, 8)}`
  return message.kind === 'handoff' ? `hint ${text}` : text
}

/** Names the replies that a request waits for, as in "W = 2 acknowledgments". */
export function formatRequiredReplies(op: QuorumOperationState): string {
  if (op.term !== undefined) return 'a reply from the leader'
  return op.do === 'put' ? `W = ${formatQuorumSize(op, 'acknowledgment')}` : `R = ${formatQuorumSize(op, 'response')}`
}

export function formatPutStatus(status: QuorumOperationStatus): string {
  return status === 'pending' ? 'waiting' : status
}

/** Returns the value that a get returned, or else its status. */
export function formatGetResult(status: QuorumOperationStatus, copy: ReplicaValue | null | undefined): string {
  return status === 'ok' ? formatReplicaValue(copy) : formatPutStatus(status)
}

/** Formats a version for the inspector: its vector clock, or its timestamp in milliseconds of virtual time. */
export function formatWriteVersion({ clock, timestamp_us, writer }: WriteVersion): string {
  return clock === undefined ? `written at ${timestamp_us / 1000} ms by ${writer}` : formatVectorClock(clock)
}

/** Formats a version for the figure: "[alice 1]" or "timestamp 20 ms". */
export const formatShortWriteVersion = ({ clock, timestamp_us }: WriteVersion): string =>
  clock ? formatVectorClock(clock) : `timestamp ${Math.round(timestamp_us / 1000)} ms`.replace('-', '−')

/** Formats a write that a node stores for an unreachable replica, such as "v2 for N3". */
export const formatHandoffHint = ({ home, copy }: HandoffHint): string => `${formatReplicaValue(copy)} for ${home}`

/** Writes vector clocks with the writers' initials, as in "[a1 b1]". Returns nothing if that would be ambiguous. */
export function abbreviateVectorClocks(
  values: readonly { version: WriteVersion }[],
  writers: readonly string[],
): string[] {
  const initials = new Set(writers.flatMap((name) => /^\p{L}/u.exec(name)?.[0] ?? []))
  if (initials.size < writers.length || values.some(({ version }) => !version.clock)) return []
  const entriesOf = ({ clock = {} }: WriteVersion) =>
    Object.entries(clock)
      .map(([[initial], count]) => `${initial}${count}`)
      .sort()
  return [values.map(({ version }) => `[${entriesOf(version).join(' ')}]`).join(' | ')]
}
