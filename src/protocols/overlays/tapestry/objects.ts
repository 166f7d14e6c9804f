import { createRecord, distinctItems } from '../../../engine/text/collections.ts'
import type { DhtId } from '../../dht/identifiers.ts'
import type { DhtNextHop } from '../../dht/simulateLookup.ts'
import type { OverlayContext } from '../facts.ts'
import type { OverlayMessageOf } from '../messages.ts'
import { EMPTY_LIST, type ForwardedOverlayQuery } from '../peer.ts'
import { isOverlayCodeLineEnabled } from '../settings.ts'
import { getTapestryNextHop, type TapestryNodeState } from './routing.ts'

/**
 * Chooses a query's next hop. A publish leaves a pointer at this node. A get is redirected to the object's server at
 * the first pointer that it finds.
 */
export function chooseHopAndUpdateObjectPointers(
  n: TapestryNodeState,
  { errand, origin, dead, path }: ForwardedOverlayQuery,
  ctx: OverlayContext,
): DhtNextHop {
  const { self } = ctx
  const { key } = errand
  if (errand.do === 'get') {
    if (n.keys[key] !== undefined) {
      ctx.note?.({ kind: 'objectFound', key })
      return { next: self, owner: true }
    }
    const server = n.pointers[key]?.find((id) => !dead.includes(id))
    if (server !== undefined) {
      ctx.note?.({ kind: 'pointerFound', key, server })
      return { next: server, owner: false }
    }
  }
  const hop = getTapestryNextHop(n, self, key, dead, path)
  ctx.noteDetail?.({ kind: 'tapestryHopChosen', task: errand, hop, digits: n.rules })
  const publishes = errand.do === 'put' || errand.do === 'republish'
  if (publishes && origin !== self && isOverlayCodeLineEnabled(n.rules, 'publish.pointer')) {
    addPointers(n, key, [origin])
    ctx.note?.({ kind: 'pointerStored', key, server: origin })
  }
  return hop
}

function addPointers(n: TapestryNodeState, object: DhtId, servers: readonly DhtId[]): void {
  const known = n.pointers[object] ?? EMPTY_LIST
  const all = distinctItems([...servers, ...known])
  if (all.join() !== known.join()) n.pointers = Object.freeze({ ...n.pointers, [object]: all })
}

/**
 * Sends a new node some of this node's pointers, which record where objects are stored. A pointer is sent if the new
 * node is now the next hop toward the object's root.
 */
export function sendObjectPointers(n: TapestryNodeState, newcomer: DhtId, ctx: OverlayContext): void {
  const { self } = ctx
  const objects = Object.keys({ ...n.pointers, ...n.keys })
    .map(Number)
    .filter((object) => getTapestryNextHop(n, self, object).next === newcomer)
  if (objects.length === 0) return
  const serversOf = (object: DhtId) => [...(n.pointers[object] ?? EMPTY_LIST), ...(object in n.keys ? [self] : [])]
  ctx.send(newcomer, {
    kind: 'pointers',
    pointers: createRecord(objects, (object) => serversOf(object)),
  })
  ctx.note?.({ kind: 'pointersSent', keys: objects })
}

export function storeObjectPointers(
  n: TapestryNodeState,
  { pointers }: OverlayMessageOf<'pointers'>,
  from: DhtId,
  ctx: OverlayContext,
): void {
  for (const [object, servers] of Object.entries(pointers)) addPointers(n, Number(object), servers)
  ctx.noteDetail?.({ kind: 'pointersReceived', keys: Object.keys(pointers).map(Number), from })
}
