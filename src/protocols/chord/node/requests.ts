import type { TimerId } from '../../../engine/kernel/role.ts'
import type { DhtId } from '../../dht/identifiers.ts'
import { beginDhtRequest } from '../../dht/pendingRequests.ts'
import type { ChordContext } from '../facts.ts'
import type { ChordMessage, ChordRequestPurpose, ChordState, PendingChordRequest } from '../messages.ts'
import type { ChordSettings } from '../settings.ts'

/** Records a request to `to` and starts its timeout. Returns the number that the request and its reply carry. */
export function beginChordRequest(
  n: ChordState,
  to: DhtId,
  request: ChordRequestPurpose,
  settings: ChordSettings,
  ctx: ChordContext,
): number {
  return beginDhtRequest(n, to, request, settings.timeout_us, timerKindForRequest(request, settings), ctx)
}

/**
 * Returns `background` for requests of periodic maintenance, which the run does not wait for, and otherwise
 * `foreground`.
 */
export function timerKindForRequest(
  request: ChordRequestPurpose,
  { periods }: ChordSettings,
): 'foreground' | 'background' {
  const isMaintenance =
    request.for === 'hop' ? request.query.do === 'finger' : !['join', 'takeOver', 'leave'].includes(request.for)
  return periods !== undefined && isMaintenance ? 'background' : 'foreground'
}

/** Whether a message belongs to periodic maintenance. No user, joining node or action waits for such a message. */
export function isPeriodicMaintenanceMessage(message: ChordMessage): boolean {
  if (message.isAwaited) return false
  switch (message.kind) {
    case 'query':
    case 'ask':
    case 'next':
    case 'answer':
    case 'failed':
      return message.query.do === 'finger'
    case 'join':
    case 'joined':
    case 'transfer':
    case 'leaving':
      return false
    default:
      return true
  }
}

const RELAYED_KINDS: ReadonlySet<ChordMessage['kind']> = new Set(['join', 'query', 'ask', 'next', 'answer', 'transfer'])

/**
 * Whether handling this message may send another message in a long chain. Such chains occur in lookups, joins, finger
 * table rebuilds and key transfers.
 */
export function isMultiHopChordMessage(message: ChordMessage): boolean {
  return RELAYED_KINDS.has(message.kind)
}

/** Replaces the timeout timer of a pending request. */
export function replaceRequestTimer(n: ChordState, waiting: PendingChordRequest, timer: TimerId): void {
  n.waiting = Object.freeze(
    (n.waiting ?? []).map((item) => (item === waiting ? Object.freeze({ ...item, timer }) : item)),
  )
}

/** Clears all pending requests after a crash. The crash canceled their timers, so they could never time out. */
export function clearChordRequests(n: ChordState): void {
  if (n.waiting !== undefined) n.waiting = []
  if (n.unanswered !== undefined) n.unanswered = {}
  if (n.deferred !== undefined) n.deferred = []
}

/** Whether the node is waiting for the reply to a request of one of these kinds. */
export function hasPendingChordRequest(n: Readonly<ChordState>, kinds: readonly ChordRequestPurpose['for'][]): boolean {
  return n.waiting?.some((item) => kinds.includes(item.for)) === true
}
