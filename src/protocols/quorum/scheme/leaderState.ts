import { copyData } from '../../../engine/checker/storage/plainData.ts'
import type { QuorumContext } from '../facts.ts'
import type { QuorumMessage, QuorumNodeName, QuorumReplicaState } from '../messages.ts'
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

/** Rejects a message from an earlier term and reports the current term to its sender. Returns whether it did so. */
export function rejectIfTermIsOver(
  order: PerKeyLeaderState,
  message: Extract<QuorumMessage, { kind: 'request' | 'forward' | 'collect' }>,
  from: QuorumNodeName,
  ctx: QuorumContext,
): boolean {
  const { term } = order
  ctx.note?.({ kind: 'termChecked', from, message, currentTerm: term })
  if (message.term >= term) return false
  ctx.send(from, {
    kind: 'deposed',
    ...(message.kind === 'request' && { operation: message.operation }),
    key: message.key,
    term,
  })
  return true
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
  ctx.noteDetail?.({ kind: 'putForwarded', copy: copyData(entry.copy), followers })
}
