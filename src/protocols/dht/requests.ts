import type { Context, TimerId } from '../../engine/kernel/role.ts'
import { fromMilliseconds, type Microseconds } from '../../engine/kernel/time.ts'
import type { Latency } from '../../engine/network/latency.ts'
import type { Id } from './identifiers.ts'

/** What a node remembers of any request until it is answered or times out. */
export interface Wait {
  /** Its number, which the answer carries. */
  readonly request: number
  readonly timer: TimerId
  readonly to: Id
}

export interface Requester<W extends Wait> {
  /** How many requests the node has made: each has its number. */
  requests?: number
  /** Requests that wait for their answer. Frozen with all that is in it, so that messages may hold parts of it. */
  waiting?: readonly W[]
}

export interface Timeout {
  readonly kind: 'timeout'
  readonly request: number
}

type Timers = Context<never, Timeout>

export const idOf = (ctx: Timers): Id => ctx.self as Id

/** Starts to wait for an answer from `to`; returns the number that the request and its answer carry. */
export function beginWait<R extends object>(
  n: Requester<Wait & NoInfer<R>>,
  to: Id,
  purpose: R,
  timeout_us: Microseconds,
  kind: 'foreground' | 'background',
  ctx: Timers,
): number {
  const request = (n.requests ?? 0) + 1
  n.requests = request
  const timer = ctx.setTimer({ kind: 'timeout', request }, timeout_us, kind)
  // Node 20 takes a hundred times as long for a spread with further fields.
  const waiting = Object.assign({}, purpose, { request, timer, to })
  Object.freeze(waiting)
  n.waiting = Object.freeze([...(n.waiting ?? []), waiting])
  return request
}

/** What the node waits for by the number of its request; undefined when it does not wait any more. */
export function waitingFor<W extends Wait>(n: Readonly<Requester<W>>, number: number | undefined): W | undefined {
  return number === undefined ? undefined : n.waiting?.find(({ request }) => request === number)
}

/** Ends the wait of a request; undefined when nobody waits for it any more. */
export function endWait<W extends Wait>(n: Requester<W>, number: number | undefined, ctx: Timers): W | undefined {
  const found = waitingFor(n, number)
  if (found === undefined) return undefined
  ctx.cancelTimer(found.timer)
  n.waiting = Object.freeze((n.waiting ?? []).filter((one) => one !== found))
  return found
}

/** How long a node waits: longer than a message and its answer take. */
export const timeoutOf = (latency: Latency): Microseconds => fromMilliseconds(3 * longest_ms(latency) + 1)

/** A delay that hardly any message exceeds; no message, where the distribution has a bound. */
function longest_ms(latency: Latency): number {
  if (typeof latency === 'number') return latency
  switch (latency.kind) {
    case 'uniform':
      return latency.max
    case 'exponential':
      return 10 * latency.mean
    case 'pareto':
      return Math.min(latency.xm * 1000 ** (1 / latency.alpha), 1e6)
    case 'mixture':
      return Math.max(...latency.parts.map(longest_ms))
  }
}
