import { type Context, call, say } from '../../../engine/kernel/role.ts'
import { type Name, type QuorumMessage, type QuorumTimer, type ReplicaState, valueText } from '../messages.ts'
import type { Quorum } from '../quorum.ts'
import { duplicate } from '../versions.ts'
import { replicaNames } from '../words.ts'
import type { Entry, KeyOrder } from './messages.ts'
import { leaderOf } from './terms.ts'

export type ReplicaContext = Context<QuorumMessage, QuorumTimer>

/** A replica's part in the order of a key; at first the first replica leads. */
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

/** A replica has heard of a later term: it leads only what it is next in line for, once it has taken over. */
export function adoptTerm(order: KeyOrder, k: string, term: number, self: Name, quorum: Quorum): void {
  if (term <= order.term) return
  order.term = term
  order.leads = false
  order.heard = null
  order.entries = []
  if (leaderOf(k, term, quorum) !== self) order.waiting = []
}

/** The other replicas of a key. */
export function followersOf(k: string, self: Name, { replicasOf }: Quorum): Name[] {
  return replicasOf(k).filter((name) => name !== self)
}

/** Sends an entry to followers. */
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
    sends: say`forwards the value ${call(valueText(entry.copy))} to ${replicaNames(followers)}`,
  })
}
