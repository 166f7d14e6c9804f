import { changedValueInSentence, keyInSentence, nodeInSentence, say } from '../../../engine/kernel/role.ts'
import type { DhtId } from '../../dht/identifiers.ts'
import { dhtIdOfCurrentNode } from '../../dht/pendingRequests.ts'
import type { DhtNextHop } from '../../dht/simulateLookup.ts'
import type { OverlayContext, OverlayMessageOf } from '../messages.ts'
import { overlayMilestones } from '../milestones.ts'
import { currentNodeInSentence, overlayKeysInSentence, targetKeyOrIdInSentence } from '../narrationText.ts'
import { EMPTY_LIST, type OverlayKeyOperation, type OverlayQuery } from '../peer.ts'
import { formatIdDigits, sharedPrefixLength } from '../prefix/digits.ts'
import { isOverlayCodeLineEnabled } from '../settings.ts'
import { getTapestryNextHop, type TapestryNodeState } from './routing.ts'

/**
 * Chooses a query's next hop. A publish leaves a pointer at this node. A get is redirected to the object's server at
 * the first pointer that it finds.
 */
export function chooseTapestryNextHop(
  n: TapestryNodeState,
  { errand, origin, dead, path }: OverlayQuery,
  ctx: OverlayContext,
): DhtNextHop {
  const self = dhtIdOfCurrentNode(ctx)
  if (errand.do === 'get') {
    if (n.keys[errand.key] !== undefined) {
      ctx.explain?.({
        line: 'locate.here',
        says: say`${currentNodeInSentence(ctx)} is a server for ${keyInSentence(errand.key)}: it stores the object`,
      })
      return { next: self, owner: true }
    }
    const server = n.pointers[errand.key]?.find((id) => !dead.includes(id))
    if (server !== undefined) {
      ctx.announce?.({
        line: 'locate.pointer',
        value: `${server}`,
        says: say`${currentNodeInSentence(ctx)} has a pointer to node ${nodeInSentence(server)}, the server of ${keyInSentence(errand.key)}`,
        milestone: overlayMilestones.findPointer(self),
      })
      return { next: server, owner: false }
    }
  }
  const hop = getTapestryNextHop(n, self, errand.key, dead, path)
  if (ctx.explain !== undefined) explainHop(n, errand, hop, ctx)
  const publishes = errand.do === 'put' || errand.do === 'republish'
  if (publishes && origin !== self && isOverlayCodeLineEnabled(n.rules, 'publish.pointer')) {
    addPointers(n, errand.key, [origin])
    ctx.explain?.({
      line: 'publish.pointer',
      value: `${errand.key} → ${origin}`,
      says: say`It ${changedValueInSentence('stores a pointer')} to node ${nodeInSentence(origin)}`,
    })
  }
  return hop
}

function explainHop(
  { rules }: TapestryNodeState,
  errand: OverlayKeyOperation,
  { next, owner }: DhtNextHop,
  ctx: OverlayContext,
): void {
  if (owner)
    return ctx.explain?.({
      line: 'route.deliver',
      says:
        errand.do === 'join'
          ? say`${currentNodeInSentence(ctx)}, the surrogate of ${targetKeyOrIdInSentence(errand)}, sends its table`
          : say`${currentNodeInSentence(ctx)} is the root of ${targetKeyOrIdInSentence(errand)}`,
    })
  const row = sharedPrefixLength(dhtIdOfCurrentNode(ctx), next, rules)
  const wanted = formatIdDigits(errand.key, rules).charAt(row)
  const found = formatIdDigits(next, rules).charAt(row)
  ctx.explain?.({ line: 'route.level', value: `l = ${row}` })
  ctx.explain?.({ line: 'route.digit', value: wanted })
  if (found !== wanted) ctx.explain?.({ line: 'route.surrogate', value: found })
  ctx.explain?.({
    line: 'route.table',
    value: `${next}`,
    says:
      found === wanted
        ? say`${currentNodeInSentence(ctx)} picks node ${nodeInSentence(next)}, its entry for digit ${wanted} in routing table row ${row}`
        : say`${currentNodeInSentence(ctx)} has no usable entry for digit ${wanted} in row ${row}, so it takes the next digit, ${found}`,
  })
}

function addPointers(n: TapestryNodeState, object: DhtId, servers: readonly DhtId[]): void {
  const known = n.pointers[object] ?? EMPTY_LIST
  const all = [...new Set([...servers, ...known])]
  if (all.join() !== known.join()) n.pointers = Object.freeze({ ...n.pointers, [object]: all })
}

/**
 * Sends a new node some of this node's pointers, which record where objects are stored. A pointer is sent if the new
 * node is now the next hop toward the object's root.
 */
export function sendObjectPointers(n: TapestryNodeState, newcomer: DhtId, ctx: OverlayContext): void {
  const self = dhtIdOfCurrentNode(ctx)
  const objects = Object.keys({ ...n.pointers, ...n.keys })
    .map(Number)
    .filter((object) => getTapestryNextHop(n, self, object, EMPTY_LIST, EMPTY_LIST).next === newcomer)
  if (objects.length === 0) return
  const serversOf = (object: DhtId) => [...(n.pointers[object] ?? EMPTY_LIST), ...(object in n.keys ? [self] : [])]
  ctx.send(newcomer, {
    kind: 'pointers',
    pointers: Object.fromEntries(objects.map((object) => [object, serversOf(object)])),
  })
  ctx.explain?.({ line: 'insert.pointers', sends: say`hands over pointers for ${overlayKeysInSentence(objects)}` })
}

export function storeObjectPointers(
  n: TapestryNodeState,
  { pointers }: OverlayMessageOf<'pointers'>,
  from: DhtId,
  ctx: OverlayContext,
): void {
  for (const [object, servers] of Object.entries(pointers)) addPointers(n, Number(object), servers)
  ctx.explain?.({
    line: 'insert.pointers',
    says: say`${currentNodeInSentence(ctx)} ${changedValueInSentence('stores the pointers')} for ${overlayKeysInSentence(Object.keys(pointers).map(Number))}, received from node ${nodeInSentence(from)}`,
  })
}
