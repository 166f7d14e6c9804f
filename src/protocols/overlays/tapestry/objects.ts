import { changeSegment, keySegment, nodeSegment, say } from '../../../engine/kernel/role.ts'
import type { DhtId } from '../../dht/identifiers.ts'
import { ownDhtId } from '../../dht/pendingRequests.ts'
import type { DhtNextHop } from '../../dht/simulateLookup.ts'
import type { OverlayContext, OverlayMessageOf } from '../messages.ts'
import { overlayMilestones } from '../milestones.ts'
import { mentionOverlayKeys, mentionSelf, mentionTaskTarget } from '../narrationText.ts'
import { EMPTY_LIST, type OverlayQuery, type OverlayTask } from '../peer.ts'
import { formatIdDigits, sharedPrefixLength } from '../prefix/digits.ts'
import { isOverlayLineEnabled } from '../settings.ts'
import { getTapestryNextHop, type TapestryState } from './routing.ts'

/**
 * Chooses a query's next hop. A publish leaves a pointer at this node. A get is redirected to the object's server at
 * the first pointer that it finds.
 */
export function chooseTapestryNextHop(
  n: TapestryState,
  { errand, origin, dead, path }: OverlayQuery,
  ctx: OverlayContext,
): DhtNextHop {
  const self = ownDhtId(ctx)
  if (errand.do === 'get') {
    if (n.keys[errand.key] !== undefined) {
      ctx.explain?.({
        line: 'locate.here',
        says: say`${mentionSelf(ctx)} is a server for ${keySegment(errand.key)}: it stores the object`,
      })
      return { next: self, owner: true }
    }
    const server = n.pointers[errand.key]?.find((id) => !dead.includes(id))
    if (server !== undefined) {
      ctx.announce?.({
        line: 'locate.pointer',
        value: `${server}`,
        says: say`${mentionSelf(ctx)} has a pointer to node ${nodeSegment(server)}, the server of ${keySegment(errand.key)}`,
        milestone: overlayMilestones.findPointer(self),
      })
      return { next: server, owner: false }
    }
  }
  const hop = getTapestryNextHop(n, self, errand.key, dead, path)
  if (ctx.explain !== undefined) explainHop(n, errand, hop, ctx)
  const publishes = errand.do === 'put' || errand.do === 'republish'
  if (publishes && origin !== self && isOverlayLineEnabled(n.rules, 'publish.pointer')) {
    addPointers(n, errand.key, [origin])
    ctx.explain?.({
      line: 'publish.pointer',
      value: `${errand.key} → ${origin}`,
      says: say`It ${changeSegment('stores a pointer')} to node ${nodeSegment(origin)}`,
    })
  }
  return hop
}

function explainHop(
  { rules }: TapestryState,
  errand: OverlayTask,
  { next, owner }: DhtNextHop,
  ctx: OverlayContext,
): void {
  if (owner)
    return ctx.explain?.({
      line: 'route.deliver',
      says:
        errand.do === 'join'
          ? say`${mentionSelf(ctx)}, the surrogate of ${mentionTaskTarget(errand)}, sends its table`
          : say`${mentionSelf(ctx)} is the root of ${mentionTaskTarget(errand)}`,
    })
  const row = sharedPrefixLength(ownDhtId(ctx), next, rules)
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
        ? say`${mentionSelf(ctx)} picks node ${nodeSegment(next)}, its entry for digit ${wanted} in routing table row ${row}`
        : say`${mentionSelf(ctx)} has no usable entry for digit ${wanted} in row ${row}, so it takes the next digit, ${found}`,
  })
}

function addPointers(n: TapestryState, object: DhtId, servers: readonly DhtId[]): void {
  const known = n.pointers[object] ?? EMPTY_LIST
  const all = [...new Set([...servers, ...known])]
  if (all.join() !== known.join()) n.pointers = Object.freeze({ ...n.pointers, [object]: all })
}

/** Sends a new node the pointers of all objects whose route to the root now goes through that node. */
export function sendTapestryPointers(n: TapestryState, newcomer: DhtId, ctx: OverlayContext): void {
  const self = ownDhtId(ctx)
  const objects = Object.keys({ ...n.pointers, ...n.keys })
    .map(Number)
    .filter((object) => getTapestryNextHop(n, self, object, EMPTY_LIST, EMPTY_LIST).next === newcomer)
  if (objects.length === 0) return
  const serversOf = (object: DhtId) => [...(n.pointers[object] ?? EMPTY_LIST), ...(object in n.keys ? [self] : [])]
  ctx.send(newcomer, {
    kind: 'pointers',
    pointers: Object.fromEntries(objects.map((object) => [object, serversOf(object)])),
  })
  ctx.explain?.({ line: 'insert.pointers', sends: say`hands over pointers for ${mentionOverlayKeys(objects)}` })
}

export function storeTapestryPointers(
  n: TapestryState,
  { pointers }: OverlayMessageOf<'pointers'>,
  from: DhtId,
  ctx: OverlayContext,
): void {
  for (const [object, servers] of Object.entries(pointers)) addPointers(n, Number(object), servers)
  ctx.explain?.({
    line: 'insert.pointers',
    says: say`${mentionSelf(ctx)} ${changeSegment('stores the pointers')} for ${mentionOverlayKeys(Object.keys(pointers).map(Number))}, received from node ${nodeSegment(from)}`,
  })
}
