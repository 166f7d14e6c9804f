import { ascending, type Id } from '../../dht/identifiers.ts'
import type { Holding } from './state.ts'
import { halves, holds, type Point, touches, type Zone, zoneOf } from './zones.ts'

/**
 * A binary tree of zone splits. It finds the zone at a point, or the zones next to a zone, without scanning all nodes.
 */
export class ZoneTree {
  readonly zone: Zone
  /** The nodes that own exactly this zone. */
  readonly holders: Id[] = []
  #halves: readonly ZoneTree[] = []

  private constructor(zone: Zone) {
    this.zone = zone
  }

  static of(holdings: Iterable<Holding>, dimensions: number): ZoneTree {
    const root = new ZoneTree(zoneOf('', dimensions))
    for (const { id, zones } of holdings) for (const zone of zones) root.getOrCreateSubtree(zone).holders.push(id)
    return root
  }

  /** Returns the subtree for a zone, creating it if necessary. */
  getOrCreateSubtree(zone: Zone): ZoneTree {
    const half = zone.code[this.zone.code.length]
    if (half === undefined) return this
    if (this.#halves.length === 0) this.#halves = halves(this.zone).map((one) => new ZoneTree(one))
    return (this.#halves[Number(half)] as ZoneTree).getOrCreateSubtree(zone)
  }

  /** Returns the smallest owned zone that contains the point. */
  findOwnedZone(point: Point): ZoneTree | undefined {
    return (
      this.#halves.find(({ zone }) => holds(zone, point))?.findOwnedZone(point) ??
      (this.holders.length > 0 ? this : undefined)
    )
  }

  /**
   * Returns the subtrees that touch or overlap the given zones. Includes owned zones and vacant zones, whose `holders`
   * list is empty.
   */
  findAdjacent(zones: readonly Zone[], isWithinHeld = false, found: ZoneTree[] = []): ZoneTree[] {
    if (!zones.some((zone) => touches(this.zone, zone))) return found
    const isHeld = this.holders.length > 0
    if (isHeld || (this.#halves.length === 0 && !isWithinHeld)) found.push(this)
    for (const half of this.#halves) half.findAdjacent(zones, isWithinHeld || isHeld, found)
    return found
  }

  /** Returns the nodes whose zones touch the given node's zones, sorted by ID. */
  findNeighbors({ id, zones }: Holding): Id[] {
    return ascending(new Set(this.findAdjacent(zones).flatMap(({ holders }) => holders))).filter(
      (other) => other !== id,
    )
  }

  /** Returns the vacant zones next to the given zones, then the vacant zones next to those, and so on. */
  findVacantArea(zones: readonly Zone[]): Zone[] {
    const hole = new Set<Zone>()
    const spread = (from: readonly Zone[]) => {
      for (const { zone, holders } of this.findAdjacent(from)) if (holders.length === 0) hole.add(zone)
    }
    spread(zones)
    for (const zone of hole) spread([zone])
    return [...hole]
  }
}
