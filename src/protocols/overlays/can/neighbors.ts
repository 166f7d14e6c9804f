import { ascendingBy, distinctItems, findById, idsOfItems, withoutItem } from '../../../engine/text/collections.ts'
import type { DhtId } from '../../dht/identifiers.ts'
import type { OverlayContext, ZoneUpdateCause } from '../facts.ts'
import type { OverlayMessage, OverlayMessageOf } from '../messages.ts'
import { EMPTY_LIST } from '../peer.ts'
import type { CanNodeState, ZoneAdvertisement, ZoneNeighbor, ZoneOwner } from './state.ts'
import { anyZonesOverlap, anyZonesTouch, areZonesEqual, type CanZone, splitZoneInHalf, subtractZone } from './zones.ts'

export const getZoneNeighborIds = (n: CanNodeState): DhtId[] => idsOfItems(n.neighbours)

export const createZoneAdvertisement = ({ zones, version = 0, neighbours }: CanNodeState): ZoneAdvertisement => ({
  zones,
  version,
  neighbours: neighbours.map(({ id, zones }) => ({ id, zones })),
})

/** Sets the node's neighbors to the candidates whose zones touch its own. */
export function setNeighborsFromTouchingZones(n: CanNodeState, candidates: readonly ZoneNeighbor[]): void {
  n.neighbours = Object.freeze(candidates.filter(({ zones }) => anyZonesTouch(zones, n.zones)).sort(ascendingBy('id')))
}

export function setOwnedZones(n: CanNodeState, zones: readonly CanZone[], candidates = n.neighbours): void {
  n.zones = Object.freeze(zones)
  n.version = (n.version ?? 0) + 1
  setNeighborsFromTouchingZones(n, candidates)
}

export function sendZoneUpdate(
  n: CanNodeState,
  to: readonly DhtId[],
  cause: ZoneUpdateCause,
  ctx: OverlayContext,
  more?: Pick<OverlayMessageOf<'update'>, 'dead' | 'corrects'>,
): void {
  const others = withoutItem(distinctItems(to), ctx.self)
  if (others.length === 0) return
  const message: OverlayMessage = { kind: 'update', view: createZoneAdvertisement(n), ...more }
  for (const id of others) ctx.send(id, message)
  ctx.note?.({ kind: 'zoneUpdateSent', to: others, cause })
}

/**
 * Removes the neighbors that are listed in `dead` and whose zones overlap `zones`. A live node has taken over `zones`,
 * so these entries are outdated.
 */
export function removeNeighborsAfterZoneTakeover(
  n: CanNodeState,
  dead: readonly DhtId[],
  zones: readonly CanZone[],
): void {
  if (dead.length > 0)
    setNeighborsFromTouchingZones(
      n,
      n.neighbours.filter((neighbour) => !(dead.includes(neighbour.id) && anyZonesOverlap(neighbour.zones, zones))),
    )
}

/** Records another node's zones and resolves any overlap with this node's zones. Returns whether anything changed. */
export function applyZoneAdvertisement(
  n: CanNodeState,
  from: DhtId,
  view: ZoneAdvertisement,
  ctx: OverlayContext,
): boolean {
  const known = findById(n.neighbours, from)
  const latest = known !== undefined && known.version > view.version ? known : { id: from, ...view }
  setNeighborsFromTouchingZones(n, [...withoutItem(n.neighbours, known), latest])
  const kept = resolveZoneConflict({ id: ctx.self, zones: n.zones }, latest)
  if (!areZonesEqual(kept, n.zones)) {
    const previousNeighbors = getZoneNeighborIds(n)
    setOwnedZones(n, kept)
    ctx.note?.({ kind: 'sharedAreaYielded', to: from })
    sendZoneUpdate(n, previousNeighbors, 'conflict', ctx)
    return true
  }
  const isNeighbor = n.neighbours.includes(latest)
  const hasChanged = known === undefined ? isNeighbor : !areZonesEqual(known.zones, latest.zones)
  ctx.note?.({ kind: 'zonesOfNodeChecked', other: from, wasNeighbor: known !== undefined, isNeighbor, hasChanged })
  return hasChanged
}

/**
 * Resolves an overlap between two nodes' zones, and returns the zones that `own` keeps. An overlap arises when a node
 * was wrongly marked dead and another node took over its zone.
 *
 * The rules ensure that every node keeps at least one zone:
 * - If one zone contains the other, the owner of the larger zone loses the shared area.
 * - If the zones are identical and one of the nodes also owns another zone, that node loses the shared zone.
 * - If the zones are identical and neither node owns another zone, each node keeps one half.
 */
function resolveZoneConflict(own: ZoneOwner, other: ZoneOwner): readonly CanZone[] {
  return other.zones.reduce(
    (zones, theirs) =>
      zones.flatMap((zone) => {
        if (zone.code !== theirs.code)
          return zone.code.length < theirs.code.length ? subtractZone(zone, theirs) : [zone]
        if (other.zones.length > 1 && own.id <= other.id) return [zone]
        return zones.length > 1 ? [] : [splitZoneInHalf(zone)[own.id < other.id ? 0 : 1]]
      }),
    own.zones,
  )
}

/**
 * Handles another node's announcement of its zones. The sender may have outdated information about this node, if both
 * changed their zones at the same time. This node then replies with a correction.
 */
export function handleNeighborZoneUpdate(
  n: CanNodeState,
  { view, dead = EMPTY_LIST, corrects }: OverlayMessageOf<'update'>,
  from: DhtId,
  ctx: OverlayContext,
): void {
  const { version } = n
  removeNeighborsAfterZoneTakeover(n, dead, view.zones)
  applyZoneAdvertisement(n, from, view, ctx)
  const believed = findById(view.neighbours, ctx.self)
  const isMistaken =
    believed === undefined ? anyZonesTouch(view.zones, n.zones) : !areZonesEqual(believed.zones, n.zones)
  if (isMistaken && n.version === version) sendZoneUpdate(n, [from], 'correction', ctx, { corrects: true })
  if (corrects === undefined) return
  const known = getZoneNeighborIds(n)
  const unknownNeighbors = view.neighbours.filter(
    ({ id, zones }) => !known.includes(id) && anyZonesTouch(zones, n.zones),
  )
  sendZoneUpdate(n, idsOfItems(unknownNeighbors), 'correction', ctx)
}
