import type { HandlerContext, TimerId } from '../../engine/kernel/role.ts'
import { type Microseconds, millisecondsToMicroseconds } from '../../engine/kernel/time.ts'
import type { LatencyDistribution } from '../../engine/network/latency.ts'
import { maxOverItems, withoutItem } from '../../engine/text/collections.ts'
import type { DhtId } from './identifiers.ts'

/** A request that has not been answered or timed out yet. */
export interface PendingDhtRequest {
  /** The number of the request. The reply carries the same number, so the node can match the two. */
  readonly request: number
  readonly timer: TimerId
  readonly to: DhtId
}

export interface StateWithPendingDhtRequests<W extends PendingDhtRequest> {
  /** How many requests the node has sent. The next request gets the next higher number. */
  requests?: number
  /**
   * The requests that are waiting for a reply. The list and its entries are frozen, so a message can safely refer to
   * the same objects without copying them.
   */
  waiting?: readonly W[]
}

export interface DhtRequestTimeout {
  readonly kind: 'timeout'
  readonly request: number
}

type Timers = HandlerContext<never, DhtRequestTimeout, never>

/** Records a request to `to` and starts its timeout. Returns the number that the request and its reply carry. */
export function beginDhtRequest<R extends object>(
  n: StateWithPendingDhtRequests<PendingDhtRequest & NoInfer<R>>,
  to: DhtId,
  purpose: R,
  timeout_us: Microseconds,
  kind: 'foreground' | 'background',
  ctx: Timers,
): number {
  const request = (n.requests ?? 0) + 1
  n.requests = request
  const timer = ctx.setTimer({ kind: 'timeout', request }, timeout_us, kind)
  const waiting = { ...purpose, request, timer, to }
  Object.freeze(waiting)
  n.waiting = Object.freeze([...(n.waiting ?? []), waiting])
  return request
}

/** Returns the pending request with this number, or undefined if it is no longer pending. */
export function findPendingRequest<W extends PendingDhtRequest>(
  n: Readonly<StateWithPendingDhtRequests<W>>,
  number: number | undefined,
): W | undefined {
  return number === undefined ? undefined : n.waiting?.find(({ request }) => request === number)
}

/** Removes a pending request and cancels its timer. Returns the request, or undefined if it was no longer pending. */
export function endDhtRequest<W extends PendingDhtRequest>(
  n: StateWithPendingDhtRequests<W>,
  number: number | undefined,
  ctx: Timers,
): W | undefined {
  const found = findPendingRequest(n, number)
  if (found === undefined) return undefined
  ctx.cancelTimer(found.timer)
  n.waiting = Object.freeze(withoutItem(n.waiting ?? [], found))
  return found
}

/** Returns a request timeout that is longer than a round trip. */
export const dhtRequestTimeoutFor = (latency: LatencyDistribution): Microseconds =>
  millisecondsToMicroseconds(3 * longest_ms(latency) + 1)

/**
 * Returns the longest possible message delay. If there is no upper bound, returns a delay that is almost never
 * exceeded.
 */
function longest_ms(latency: LatencyDistribution): number {
  if (typeof latency === 'number') return latency
  switch (latency.kind) {
    case 'uniform':
      return latency.max
    case 'exponential':
      return 10 * latency.mean
    case 'pareto':
      return Math.min(latency.xm * 1000 ** (1 / latency.alpha), 1e6)
    case 'mixture':
      return maxOverItems(latency.parts, longest_ms)
  }
}
