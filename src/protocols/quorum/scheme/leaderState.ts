import { messageInSentence, say } from '../../../engine/kernel/role.ts'
import { formatReplicaValue, type QuorumContext, type QuorumNodeName, type QuorumReplicaState } from '../messages.ts'
import { replicasInSentence } from '../narrationText.ts'
import type { QuorumSettings } from '../settings.ts'
import { cloneReplicaValue } from '../versions.ts'
import type { PerKeyLeaderState, PutAwaitingReplication } from './messages.ts'
import { getLeaderOfTerm } from './terms.ts'

/** Returns a replica's leader state for a key, creating it on first use. The key's first replica leads term 1. */
export function getLeaderStateForKey(
  n: QuorumReplicaState,
  k: string,
  self: QuorumNodeName,
  quorum: QuorumSettings,
): PerKeyLeaderState {
  n.orders[k] ??= {
    term: 1,
    leads: getLeaderOfTerm(k, 1, quorum) === self,
    index: 0,
    seen: [],
    entries: [],
    waiting: [],
    heard: null,
  }
  return n.orders[k]
}

/**
 * Moves a replica to a later term and ends its leadership. Even if it is the designated leader of the new term, it must
 * complete a failover before it serves requests.
 */
export function adoptLeaderTerm(
  order: PerKeyLeaderState,
  k: string,
  term: number,
  self: QuorumNodeName,
  quorum: QuorumSettings,
): void {
  if (term <= order.term) return
  order.term = term
  order.leads = false
  order.heard = null
  order.entries = []
  if (getLeaderOfTerm(k, term, quorum) !== self) order.waiting = []
}

/** Returns the other replicas of a key. */
export function getFollowersForKey(k: string, self: QuorumNodeName, { replicasOf }: QuorumSettings): QuorumNodeName[] {
  return replicasOf(k).filter((name) => name !== self)
}

export function forwardToFollowers(
  order: PerKeyLeaderState,
  entry: PutAwaitingReplication,
  k: string,
  followers: readonly QuorumNodeName[],
  ctx: QuorumContext,
): void {
  entry.forwarded = true
  for (const name of followers) {
    const copy = cloneReplicaValue(entry.copy)
    const operation = entry.operation ?? undefined
    ctx.send(name, { kind: 'forward', operation, key: k, term: order.term, copy })
  }
  ctx.explain?.({
    line: 'lead.forward',
    value: formatReplicaValue(entry.copy),
    sends: say`forwards the value ${messageInSentence(formatReplicaValue(entry.copy))} to ${replicasInSentence(followers)}`,
  })
}
