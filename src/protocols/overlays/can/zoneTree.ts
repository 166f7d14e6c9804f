import { ascending, type Id } from '../../dht/identifiers.ts'
import type { Holding } from './state.ts'
import { halves, holds, type Point, touches, type Zone, zoneOf } from './zones.ts'

/** The halvings that lead to some nodes' zones: what lies at a place or beside a zone is found without a look at all. */
export class ZoneTree {
  readonly zone: Zone
  /** Who holds exactly this zone. */
  readonly holders: Id[] = []
  #halves: readonly ZoneTree[] = []

  private constructor(zone: Zone) {
    this.zone = zone
  }

  static of(holdings: Iterable<Holding>, dimensions: number): ZoneTree {
    const root = new ZoneTree(zoneOf('', dimensions))
    for (const { id, zones } of holdings) for (const zone of zones) root.partAt(zone).holders.push(id)
    return root
  }

  /** The part that is this zone; it is made where there is none. */
  partAt(zone: Zone): ZoneTree {
    const half = zone.code[this.zone.code.length]
    if (half === undefined) return this
    if (this.#halves.length === 0) this.#halves = halves(this.zone).map((one) => new ZoneTree(one))
    return (this.#halves[Number(half)] as ZoneTree).partAt(zone)
  }

  /** The smallest zone with this point that somebody holds. */
  heldAt(point: Point): ZoneTree | undefined {
    return (
      this.#halves.find(({ zone }) => holds(zone, point))?.heldAt(point) ?? (this.holders.length > 0 ? this : undefined)
    )
  }

  /** The parts that touch or overlap some zones: those that are held, and the vacant ones, which have no holders. */
  beside(zones: readonly Zone[], isWithinHeld = false, found: ZoneTree[] = []): ZoneTree[] {
    if (!zones.some((zone) => touches(this.zone, zone))) return found
    const isHeld = this.holders.length > 0
    if (isHeld || (this.#halves.length === 0 && !isWithinHeld)) found.push(this)
    for (const half of this.#halves) half.beside(zones, isWithinHeld || isHeld, found)
    return found
  }

  /** The nodes whose zones touch those of one, ascending. */
  neighboursOf({ id, zones }: Holding): Id[] {
    return ascending(new Set(this.beside(zones).flatMap(({ holders }) => holders))).filter((other) => other !== id)
  }

  /** The vacant zones beside some zones, then those beside them, and so on. */
  holeBeside(zones: readonly Zone[]): Zone[] {
    const hole = new Set<Zone>()
    const spread = (from: readonly Zone[]) => {
      for (const { zone, holders } of this.beside(from)) if (holders.length === 0) hole.add(zone)
    }
    spread(zones)
    for (const zone of hole) spread([zone])
    return [...hole]
  }
}
