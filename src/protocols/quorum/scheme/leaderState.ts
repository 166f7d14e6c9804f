import { copyData } from '../../../engine/checker/storage/plainData.ts'
import type { OperationId } from '../../../engine/kernel/role.ts'
import { withoutItem } from '../../../engine/text/collections.ts'
import type { QuorumContext } from '../facts.ts'
import type { QuorumMessageOf, QuorumNodeName, QuorumReplicaState } from '../messages.ts'
import type { QuorumSettings } from '../settings.ts'
import type { ReplicaValue } from '../versions.ts'
import { cloneReplicaValue } from '../versions.ts'
import type { PerKeyLeaderState, PutAwaitingReplication } from './messages.ts'

/** The data that a replica needs to handle one event for one key: its state (`n`), the settings and the context. */
export interface LeaderBasedReplicaContext {
  readonly n: QuorumReplicaState
  readonly key: string
  /** The replica's leader state for the key. */
  readonly order: PerKeyLeaderState
  readonly quorum: QuorumSettings
  readonly ctx: QuorumContext
}

/** Returns the leader of a term. Leadership rotates through the key's replicas. */
export function getLeaderOfTerm(key: string, term: number, { replicasOf }: QuorumSettings): QuorumNodeName {
  const replicas = replicasOf(key)
  return replicas[(term - 1) % replicas.length] as QuorumNodeName
}

/** Returns the leader state of a replica that has not handled this key yet. The key's first replica leads term 1. */
export function initialLeaderStateForKey(key: string, self: QuorumNodeName, quorum: QuorumSettings): PerKeyLeaderState {
  const leads = getLeaderOfTerm(key, 1, quorum) === self
  return { term: 1, leads, index: 0, seen: [], entries: [], waiting: [], heard: null }
}

/**
 * Moves a replica to a later term and ends its leadership. Even if it is the designated leader of the new term, it must
 * complete a failover before it serves requests.
 */
export function adoptLeaderTerm({ order, key, quorum, ctx }: LeaderBasedReplicaContext, term: number): void {
  if (term <= order.term) return
  order.term = term
  order.leads = false
  order.heard = null
  order.entries = []
  if (getLeaderOfTerm(key, term, quorum) !== ctx.self) order.waiting = []
}

/** Rejects a message from an earlier term and reports the current term to its sender. Returns whether it did so. */
export function rejectIfTermIsOver(
  { order: { term }, key, ctx }: LeaderBasedReplicaContext,
  message: QuorumMessageOf<'request' | 'forward' | 'collect'>,
  from: QuorumNodeName,
): boolean {
  ctx.note?.({ kind: 'termChecked', from, message, currentTerm: term })
  if (message.term >= term) return false
  ctx.send(from, { kind: 'deposed', ...(message.kind === 'request' && { operation: message.operation }), key, term })
  return true
}

/** Returns the other replicas of the key. */
export function getFollowersForKey({ key, quorum, ctx }: LeaderBasedReplicaContext): QuorumNodeName[] {
  return withoutItem(quorum.replicasOf(key), ctx.self)
}

/** Returns the leader's record of a put that no follower has stored yet. */
export function createUnreplicatedPut(
  { ctx }: LeaderBasedReplicaContext,
  operation: OperationId | null,
  client: QuorumNodeName,
  copy: ReplicaValue,
): PutAwaitingReplication {
  return { operation, client, copy, acks: [ctx.self], forwarded: false, answered: false }
}

export function forwardToFollowers(
  step: LeaderBasedReplicaContext,
  entry: PutAwaitingReplication,
  followers = getFollowersForKey(step),
): void {
  const { order, key, ctx } = step
  entry.forwarded = true
  for (const name of followers) {
    const copy = cloneReplicaValue(entry.copy)
    ctx.send(name, { kind: 'forward', operation: entry.operation ?? undefined, key, term: order.term, copy })
  }
  ctx.noteDetail?.({ kind: 'putForwarded', copy: copyData(entry.copy), followers })
}
