import { withoutItem } from '../../../engine/text/collections.ts'
import { sumOverItems } from '../../collections.ts'
import type { DhtId } from '../../dht/identifiers.ts'
import type { OverlaySettings } from '../settings.ts'

/** Every coordinate runs from 0 to this value and then wraps around, so the space is a torus. */
export const COORDINATE_SPACE_WIDTH = 64
export const COORDINATE_AXIS_NAMES = ['x', 'y', 'z', 'w'] as const

export type CanPoint = readonly number[]

/** A box that results from repeatedly halving the coordinate space, cycling through the axes. */
export interface CanZone {
  /**
   * The sequence of splits that produces the zone: 0 for the lower half, 1 for the upper half. Empty for the whole
   * space.
   */
  readonly code: string
  readonly low: CanPoint
  /** The corner with the highest coordinates. Points on the upper borders do not belong to the zone. */
  readonly high: CanPoint
}

export function zoneFromBinaryCode(code: string, dimensions: number): CanZone {
  const low = COORDINATE_AXIS_NAMES.slice(0, dimensions).map((): number => 0)
  const high = low.map((): number => COORDINATE_SPACE_WIDTH)
  for (let i = 0; i < code.length; i++) {
    const axis = i % dimensions
    const moved = code[i] === '1' ? low : high
    moved[axis] = ((low[axis] as number) + (high[axis] as number)) / 2
  }
  return { code, low, high }
}

/**
 * Maps a key or the ID of a joining node to a point. The ID's bits select a small cell: the first bit picks a half of
 * the x axis, the second a half of the y axis, and so on. The point lies at 3/8 of the cell's width. It is not at the
 * center, because the center would lie on a zone border if the cell were split in half.
 */
export function idToTorusPoint(
  id: DhtId,
  { bits, dimensions }: Pick<OverlaySettings, 'bits' | 'dimensions'>,
): CanPoint {
  const { low, high } = zoneFromBinaryCode(id.toString(2).padStart(bits, '0'), dimensions)
  return low.map((from, axis) => from + (3 / 8) * ((high[axis] as number) - from))
}

export const splitZoneInHalf = ({ code, low }: CanZone): [CanZone, CanZone] => [
  zoneFromBinaryCode(`${code}0`, low.length),
  zoneFromBinaryCode(`${code}1`, low.length),
]

/** Splits a zone and returns the half that contains the point, followed by the other half. */
export function splitZoneAroundPoint(zone: CanZone, point: CanPoint): [CanZone, CanZone] {
  const [lower, upper] = splitZoneInHalf(zone)
  return zoneContains(lower, point) ? [lower, upper] : [upper, lower]
}

export const zoneContains = ({ low, high }: CanZone, point: CanPoint): boolean =>
  point.every((at, axis) => at >= (low[axis] as number) && at < (high[axis] as number))

export const anyZoneContains = (zones: readonly CanZone[], point: CanPoint): boolean =>
  zones.some((zone) => zoneContains(zone, point))

/** Returns the total volume of the zones as a fraction of the whole space. */
export const totalVolumeOfZones = (zones: readonly CanZone[]): number =>
  sumOverItems(zones, ({ code }) => 2 ** -code.length)

/** Two zones overlap only if one contains the other, so comparing their codes is enough. */
const zonesOverlap = (a: CanZone, b: CanZone): boolean => a.code.startsWith(b.code) || b.code.startsWith(a.code)

/** Whether two zones share a border or overlap. Zones that meet only at a corner do not count. */
export function zonesTouch(a: CanZone, b: CanZone): boolean {
  let abutting = 0
  for (let axis = 0; axis < a.low.length; axis++) {
    const aLow = a.low[axis] as number
    const aHigh = a.high[axis] as number
    const bLow = b.low[axis] as number
    const bHigh = b.high[axis] as number
    if (aLow < bHigh && bLow < aHigh) continue
    if (aHigh % COORDINATE_SPACE_WIDTH !== bLow && bHigh % COORDINATE_SPACE_WIDTH !== aLow) return false
    abutting++
  }
  return abutting <= 1
}

export const anyZonesTouch = (some: readonly CanZone[], others: readonly CanZone[]): boolean =>
  some.some((a) => others.some((b) => zonesTouch(a, b)))
export const anyZonesOverlap = (some: readonly CanZone[], others: readonly CanZone[]): boolean =>
  some.some((a) => others.some((b) => zonesOverlap(a, b)))
export const areZonesEqual = (some: readonly CanZone[], others: readonly CanZone[]): boolean =>
  some.length === others.length && some.every(({ code }, i) => code === others[i]?.code)

/** Returns the distance on the torus from a point to the nearest of the zones. */
export function distanceToZones(zones: readonly CanZone[], point: CanPoint): number {
  let minSquared = Number.POSITIVE_INFINITY
  for (const { low, high } of zones) {
    const squares = point.reduce((sum, at, axis) => {
      const below = (low[axis] as number) - at
      const above = at - (high[axis] as number)
      if (below <= 0 && above <= 0) return sum
      const distance = Math.min(
        (below + COORDINATE_SPACE_WIDTH) % COORDINATE_SPACE_WIDTH,
        (above + COORDINATE_SPACE_WIDTH) % COORDINATE_SPACE_WIDTH,
      )
      return sum + distance * distance
    }, 0)
    minSquared = Math.min(minSquared, squares)
  }
  return Math.sqrt(minSquared)
}

/** Adds a zone to a list. Two halves of the same zone are merged back into that zone. */
export function addZoneAndMergeSiblings(zones: readonly CanZone[], zone: CanZone): CanZone[] {
  const parent = zone.code.slice(0, -1)
  const sibling = zones.find(({ code }) => code.slice(0, -1) === parent)
  return sibling === undefined
    ? [...zones, zone]
    : addZoneAndMergeSiblings(withoutItem(zones, sibling), zoneFromBinaryCode(parent, zone.low.length))
}

/** Returns the zones that remain after removing `part` from `zone`. */
export function subtractZone(zone: CanZone, part: CanZone): CanZone[] {
  if (!zonesOverlap(zone, part)) return [zone]
  return zone.code.length >= part.code.length ? [] : splitZoneInHalf(zone).flatMap((half) => subtractZone(half, part))
}

const rounded = (value: number): number => Number(value.toFixed(2))

export const formatCanPoint = (point: CanPoint): string => `(${point.map(rounded).join(', ')})`

/** Formats a zone as "x 16–32, y 32–48". */
export const formatCanZone = ({ low, high }: CanZone): string =>
  low.map((from, axis) => `${COORDINATE_AXIS_NAMES[axis]} ${rounded(from)}–${rounded(high[axis] as number)}`).join(', ')
