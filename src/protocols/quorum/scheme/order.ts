import { callSegment, type HandlerContext, say } from '../../../engine/kernel/role.ts'
import { type Name, type QuorumMessage, type QuorumTimer, type ReplicaState, valueText } from '../messages.ts'
import type { Quorum } from '../quorum.ts'
import { duplicate } from '../versions.ts'
import { replicaNames } from '../words.ts'
import type { Entry, KeyOrder } from './messages.ts'
import { leaderOf } from './terms.ts'

export type ReplicaContext = HandlerContext<QuorumMessage, QuorumTimer>

/** Returns a replica's leader state for a key, creating it on first use. The key's first replica leads term 1. */
export function orderOf(n: ReplicaState, k: string, self: Name, quorum: Quorum): KeyOrder {
  n.orders[k] ??= {
    term: 1,
    leads: leaderOf(k, 1, quorum) === self,
    index: 0,
    seen: [],
    entries: [],
    waiting: [],
    heard: null,
  }
  return n.orders[k]
}

/**
 * Moves a replica to a later term. The replica stops leading. Even if the new term is its own, it must first complete a
 * failover.
 */
export function adoptTerm(order: KeyOrder, k: string, term: number, self: Name, quorum: Quorum): void {
  if (term <= order.term) return
  order.term = term
  order.leads = false
  order.heard = null
  order.entries = []
  if (leaderOf(k, term, quorum) !== self) order.waiting = []
}

/** Returns the other replicas of a key. */
export function followersOf(k: string, self: Name, { replicasOf }: Quorum): Name[] {
  return replicasOf(k).filter((name) => name !== self)
}

export function forward(
  order: KeyOrder,
  entry: Entry,
  k: string,
  followers: readonly Name[],
  ctx: ReplicaContext,
): void {
  entry.forwarded = true
  for (const name of followers) {
    const copy = duplicate(entry.copy)
    const operation = entry.operation ?? undefined
    ctx.send(name, { kind: 'forward', operation, key: k, term: order.term, copy })
  }
  ctx.explain?.({
    line: 'lead.forward',
    value: valueText(entry.copy),
    sends: say`forwards the value ${callSegment(valueText(entry.copy))} to ${replicaNames(followers)}`,
  })
}
