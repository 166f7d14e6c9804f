import { withoutItem } from '../../../engine/text/collections.ts'
import { type DhtId, inHalfOpenInterval } from '../../dht/identifiers.ts'
import type { ChordContext } from '../facts.ts'
import type { ChordKeyValueStore, ChordState } from '../messages.ts'
import type { ChordSettings } from '../settings.ts'
import { isInOwnKeyRange, isKeyValueStoreEmpty, storeChordKeys, successorListOf } from '../state.ts'
import { beginChordRequest } from './requests.ts'

/**
 * Transfers to a new predecessor the keys that it now owns (slide 9). With replication, this node keeps them as
 * replicas.
 */
export function transferKeysToPredecessor(
  n: ChordState,
  predecessor: DhtId,
  settings: ChordSettings,
  ctx: ChordContext,
): void {
  if (!settings.code.has('notify.transfer')) return
  const transferred = selectKeys(n, (key) => !inHalfOpenInterval(key, predecessor, ctx.self))
  if (isKeyValueStoreEmpty(transferred)) return
  transferKeys(n, predecessor, transferred, settings, ctx)
  ctx.note?.({ kind: 'keysTransferred', keys: transferred, to: predecessor, cause: 'newOwner' })
}

/** Sends keys to their owner. With timeouts, this node keeps them until the transfer is acknowledged. */
function transferKeys(
  n: ChordState,
  owner: DhtId,
  keys: ChordKeyValueStore,
  settings: ChordSettings,
  ctx: ChordContext,
): void {
  const moves = settings.replicas === 1
  const waits = moves && settings.waits
  const request = waits ? beginChordRequest(n, owner, { for: 'handOver', keys: { ...keys } }, settings, ctx) : undefined
  if (moves && !waits) deleteTransferredKeys(n, keys)
  ctx.send(owner, { kind: 'transfer', keys, request })
}

/** Deletes keys that were transferred, except those whose values have changed since. */
export function deleteTransferredKeys(n: ChordState, keys: ChordKeyValueStore): void {
  for (const key in keys) if (n.keys[key] === keys[key]) delete n.keys[key]
}

/**
 * After a write, forwards the key to this node's predecessor if the predecessor owns the key. This happens when the
 * predecessor has just joined, and other nodes still route writes for its key range to this node.
 */
export function forwardKeyToOwner(n: ChordState, k: DhtId, settings: ChordSettings, ctx: ChordContext): void {
  const { predecessor } = n
  if (predecessor === null || predecessor === ctx.self || inHalfOpenInterval(k, predecessor, ctx.self)) return
  const keys = { [k]: n.keys[k] as string }
  transferKeys(n, predecessor, keys, settings, ctx)
  ctx.note?.({ kind: 'keysTransferred', keys, to: predecessor, cause: 'put' })
}

export function receiveTransferredKeys(
  n: ChordState,
  keys: ChordKeyValueStore,
  from: DhtId,
  settings: ChordSettings,
  ctx: ChordContext,
): void {
  storeChordKeys(n, keys)
  ctx.note?.({ kind: 'keysReceived', keys, from })
  if (settings.replicas > 1) return replicateOwnedKeys(n, settings, ctx)
  // A new predecessor may have joined while the keys were in flight, so pass on the keys that it owns. Never send keys
  // back to their sender: a predecessor sends keys only when it is leaving.
  if (n.predecessor !== null && n.predecessor !== from) transferKeysToPredecessor(n, n.predecessor, settings, ctx)
}

/**
 * Restores the replicas of this node's keys after its predecessor or its successors have changed. Sends the keys to the
 * successors that should store replicas. Tells the first successor after those to delete its replicas.
 */
export function replicateOwnedKeys(n: ChordState, settings: ChordSettings, ctx: ChordContext): void {
  if (settings.replicas === 1 || n.predecessor === null) return
  const own = selectKeys(n, (key) => isInOwnKeyRange(key, n, ctx.self))
  replicateChordKeys(n, own, settings, ctx)
}

function selectKeys(n: ChordState, isSelected: (key: DhtId) => boolean): ChordKeyValueStore {
  const selected: Record<string, string> = {}
  for (const key in n.keys) if (isSelected(Number(key))) selected[key] = n.keys[key] as string
  return selected
}

/** Sends replicas of `keys`, which this node owns, to its next `replicas` - 1 successors (slide 31). */
export function replicateChordKeys(
  n: ChordState,
  keys: ChordKeyValueStore,
  settings: ChordSettings,
  ctx: ChordContext,
): void {
  const names = Object.keys(keys)
  if (names.length === 0 || settings.replicas === 1) return
  const others = withoutItem(successorListOf(n), ctx.self)
  const to = others.slice(0, settings.replicas - 1)
  for (const holder of to) ctx.send(holder, { kind: 'replicate', keys: { ...keys } })
  const beyond = successorListOf(n)[settings.replicas - 1]
  if (beyond !== undefined && beyond !== ctx.self && !to.includes(beyond)) {
    ctx.send(beyond, { kind: 'release', keys: names.map(Number) })
  }
  if (to.length > 0) ctx.note?.({ kind: 'replicasSent', keys, holders: to })
}

export function storeReplicasOfKeys(n: ChordState, keys: ChordKeyValueStore, from: DhtId, ctx: ChordContext): void {
  const isNew = Object.keys(keys).some((key) => n.keys[Number(key)] !== keys[Number(key)])
  if (isNew) storeChordKeys(n, keys)
  ctx.note?.({ kind: 'replicasReceived', keys, from, isNew })
}

/** Deletes replicas that their owner no longer needs on this node. */
export function deleteReplicasOfKeys(n: ChordState, keys: readonly DhtId[], from: DhtId, ctx: ChordContext): void {
  const dropped = keys.filter((key) => n.keys[key] !== undefined && !isInOwnKeyRange(key, n, ctx.self))
  for (const key of dropped) delete n.keys[key]
  ctx.note?.({ kind: 'replicasReleased', dropped, from })
}
