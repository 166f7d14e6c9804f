import { withoutItem } from '../../../engine/text/collections.ts'
import { type DhtId, sortIdsAscending } from '../../dht/identifiers.ts'
import type { ZoneOwner } from './state.ts'
import { type CanPoint, type CanZone, splitZoneInHalf, zoneContains, zoneFromBinaryCode, zonesTouch } from './zones.ts'

/**
 * A binary tree of zone splits. It finds the zone at a point, or the zones next to a zone, without scanning all nodes.
 */
export class CanZoneTree {
  readonly zone: CanZone
  /** The nodes that own exactly this zone. */
  readonly holders: DhtId[] = []
  #halves: readonly CanZoneTree[] = []

  private constructor(zone: CanZone) {
    this.zone = zone
  }

  static of(holdings: Iterable<ZoneOwner>, dimensions: number): CanZoneTree {
    const root = new CanZoneTree(zoneFromBinaryCode('', dimensions))
    for (const { id, zones } of holdings) for (const zone of zones) root.getOrCreateSubtree(zone).holders.push(id)
    return root
  }

  /** Returns the subtree for a zone, creating it if necessary. */
  getOrCreateSubtree(zone: CanZone): CanZoneTree {
    const half = zone.code[this.zone.code.length]
    if (half === undefined) return this
    if (this.#halves.length === 0) this.#halves = splitZoneInHalf(this.zone).map((item) => new CanZoneTree(item))
    return (this.#halves[Number(half)] as CanZoneTree).getOrCreateSubtree(zone)
  }

  /** Returns the smallest owned zone that contains the point. */
  findOwnedZone(point: CanPoint): CanZoneTree | undefined {
    return (
      this.#halves.find(({ zone }) => zoneContains(zone, point))?.findOwnedZone(point) ??
      (this.holders.length > 0 ? this : undefined)
    )
  }

  /**
   * Returns the subtrees that touch or overlap the given zones. Includes owned zones and vacant zones, whose `holders`
   * list is empty.
   */
  findAdjacent(zones: readonly CanZone[], isInsideOwned = false, found: CanZoneTree[] = []): CanZoneTree[] {
    if (!zones.some((zone) => zonesTouch(this.zone, zone))) return found
    const isOwned = this.holders.length > 0
    if (isOwned || (this.#halves.length === 0 && !isInsideOwned)) found.push(this)
    for (const half of this.#halves) half.findAdjacent(zones, isInsideOwned || isOwned, found)
    return found
  }

  /** Returns the nodes whose zones touch the given node's zones, sorted by ID. */
  findNeighbors({ id, zones }: ZoneOwner): DhtId[] {
    return withoutItem(sortIdsAscending(new Set(this.findAdjacent(zones).flatMap(({ holders }) => holders))), id)
  }

  /** Returns the vacant zones next to the given zones, then the vacant zones next to those, and so on. */
  findVacantArea(zones: readonly CanZone[]): CanZone[] {
    const hole = new Set<CanZone>()
    const spread = (from: readonly CanZone[]) => {
      for (const { zone, holders } of this.findAdjacent(from)) if (holders.length === 0) hole.add(zone)
    }
    spread(zones)
    for (const zone of hole) spread([zone])
    return [...hole]
  }
}
