import { callSegment, changeSegment, nodeSegment, say } from '../../engine/kernel/role.ts'
import { type Id, inHalfOpen } from '../dht/identifiers.ts'
import { idOf } from '../dht/requests.ts'
import { type ChordState, formatKeys, listOfKeys, type Store } from './messages.ts'
import { type ChordContext, expectAnswer } from './requests.ts'
import type { ChordSettings } from './settings.ts'
import { isEmpty, storeKeys, successorsOf } from './state.ts'

/**
 * Transfers to a new predecessor the keys that it now owns (slide 9). With replication, this node keeps them as
 * replicas.
 */
export function handOver(n: ChordState, predecessor: Id, settings: ChordSettings, ctx: ChordContext): void {
  if (!settings.code.has('notify.transfer')) return
  const theirs: Record<Id, string> = {}
  for (const text in n.keys) {
    const k = Number(text)
    if (!inHalfOpen(k, predecessor, idOf(ctx))) theirs[k] = n.keys[k] as string
  }
  if (isEmpty(theirs)) return
  hand(n, predecessor, theirs, settings, ctx)
  ctx.explain?.({
    line: 'notify.transfer',
    value: listOfKeys(theirs),
    sends: say`transfers ${callSegment(formatKeys(theirs))} to the new owner, node ${nodeSegment(predecessor)}`,
  })
}

/** Sends keys to their owner. With timeouts, this node keeps them until the transfer is acknowledged. */
function hand(n: ChordState, owner: Id, keys: Store, settings: ChordSettings, ctx: ChordContext): void {
  const moves = settings.replicas === 1
  const waits = moves && settings.waits
  const request = waits ? expectAnswer(n, owner, { for: 'handOver', keys: { ...keys } }, settings, ctx) : undefined
  if (moves && !waits) dropHanded(n, keys)
  ctx.send(owner, { kind: 'transfer', keys, request })
}

/** Deletes keys that were transferred, except those whose values have changed since. */
export function dropHanded(n: ChordState, keys: Store): void {
  for (const text in keys) if (n.keys[Number(text)] === keys[Number(text)]) delete n.keys[Number(text)]
}

/**
 * Forwards a key that was just written if this node's predecessor owns it. This happens when the predecessor is new and
 * the node before it does not know about it yet.
 */
export function passOn(n: ChordState, k: Id, settings: ChordSettings, ctx: ChordContext): void {
  const { predecessor } = n
  if (predecessor === null || predecessor === ctx.self || inHalfOpen(k, predecessor, idOf(ctx))) return
  const keys = { [k]: n.keys[k] as string }
  hand(n, predecessor, keys, settings, ctx)
  ctx.explain?.({
    line: 'notify.transfer',
    value: listOfKeys(keys),
    sends: say`transfers ${callSegment(formatKeys(keys))} to the owner, node ${nodeSegment(predecessor)}`,
  })
}

export function receiveKeys(n: ChordState, keys: Store, from: Id, settings: ChordSettings, ctx: ChordContext): void {
  storeKeys(n, keys)
  ctx.explain?.({
    line: 'take.store',
    says: say`Node ${nodeSegment(ctx.self)} receives and stores ${changeSegment(formatKeys(keys))}, which node ${nodeSegment(from)} has transferred to it`,
  })
  if (settings.replicas > 1) return replicateOwned(n, settings, ctx)
  // A closer predecessor may have joined while the keys were in flight. If the predecessor sent them, it is leaving.
  if (n.predecessor !== null && n.predecessor !== from) handOver(n, n.predecessor, settings, ctx)
}

/** Returns the nodes that store replicas of this node's keys: the next `replicas` - 1 successors (slide 31). */
function holders(n: ChordState, settings: ChordSettings, self: Id): Id[] {
  const others = successorsOf(n).filter((id) => id !== self)
  return others.slice(0, settings.replicas - 1)
}

/**
 * Restores the replicas of this node's keys after its range or its successors have changed. Sends the keys to the
 * replica holders, and tells the next successor to delete its replicas.
 */
export function replicateOwned(n: ChordState, settings: ChordSettings, ctx: ChordContext): void {
  if (settings.replicas === 1 || n.predecessor === null) return
  const own: Record<Id, string> = {}
  for (const text in n.keys) {
    if (inHalfOpen(Number(text), n.predecessor, idOf(ctx))) own[Number(text)] = n.keys[Number(text)] as string
  }
  replicate(n, own, settings, ctx)
}

/** Sends `keys`, which this node owns, to the replica holders. */
export function replicate(n: ChordState, keys: Store, settings: ChordSettings, ctx: ChordContext): void {
  const names = Object.keys(keys)
  if (names.length === 0 || settings.replicas === 1) return
  const to = holders(n, settings, idOf(ctx))
  for (const holder of to) ctx.send(holder, { kind: 'replicate', keys: { ...keys } })
  const beyond = successorsOf(n)[settings.replicas - 1]
  if (beyond !== undefined && beyond !== ctx.self && !to.includes(beyond)) {
    ctx.send(beyond, { kind: 'release', keys: names.map(Number) })
  }
  if (to.length === 0) return
  ctx.explain?.({
    line: 'replicate.send',
    value: to.join(', '),
    sends: say`replicates ${callSegment(formatKeys(keys))} to ${to.length === 1 ? 'node' : 'nodes'} ${to.flatMap((id, i) => (i === 0 ? [nodeSegment(id)] : [i === to.length - 1 ? ' and ' : ', ', nodeSegment(id)]))}`,
  })
}

export function keepCopies(n: ChordState, keys: Store, from: Id, ctx: ChordContext): void {
  const isNew = Object.keys(keys).some((key) => n.keys[Number(key)] !== keys[Number(key)])
  if (isNew) storeKeys(n, keys)
  ctx.announce?.({
    line: 'replicate.keep',
    says: isNew
      ? say`Node ${nodeSegment(ctx.self)} ${changeSegment(`stores a replica of ${formatKeys(keys)}`)} for the owner, node ${nodeSegment(from)}`
      : say`Node ${nodeSegment(ctx.self)} already has the replica of ${formatKeys(keys)} that node ${nodeSegment(from)} sent, so nothing changes`,
    ...(isNew ? {} : { routine: true }),
  })
}

/** Deletes replicas that their owner no longer needs on this node. */
export function releaseCopies(n: ChordState, keys: readonly Id[], from: Id, ctx: ChordContext): void {
  const dropped = keys.filter(
    (key) => n.keys[key] !== undefined && !(n.predecessor !== null && inHalfOpen(key, n.predecessor, idOf(ctx))),
  )
  for (const key of dropped) delete n.keys[key]
  const words = `${dropped.length === 1 ? 'key' : 'keys'} ${dropped.slice(0, 3).join(', ')}`
  ctx.announce?.({
    line: 'replicate.release',
    says:
      dropped.length > 0
        ? say`Node ${nodeSegment(ctx.self)} ${changeSegment(`deletes its replica of ${words}`)}, because the owner, node ${nodeSegment(from)}, now keeps its replicas on other nodes`
        : say`Node ${nodeSegment(ctx.self)} receives a request from node ${nodeSegment(from)} to delete extra replicas, but it has none`,
    ...(dropped.length > 0 ? {} : { routine: true }),
  })
}
