import type { Id } from '../../dht/identifiers.ts'
import type { Rules } from '../rules.ts'

/** Every coordinate runs from 0 to this value and then wraps around, so the space is a torus. */
export const SIDE = 64
export const AXES = ['x', 'y', 'z', 'w'] as const

export type Point = readonly number[]

/** A box that results from repeatedly halving the coordinate space, cycling through the axes. */
export interface Zone {
  /**
   * The sequence of splits that produces the zone: 0 for the lower half, 1 for the upper half. Empty for the whole
   * space.
   */
  readonly code: string
  readonly low: Point
  /** The upper corner, exclusive. */
  readonly high: Point
}

export function zoneOf(code: string, dimensions: number): Zone {
  const low = AXES.slice(0, dimensions).map((): number => 0)
  const high = low.map((): number => SIDE)
  for (let i = 0; i < code.length; i++) {
    const axis = i % dimensions
    const moved = code[i] === '1' ? low : high
    moved[axis] = ((low[axis] as number) + (high[axis] as number)) / 2
  }
  return { code, low, high }
}

/**
 * Maps a key or the ID of a joining node to a point. An ID is already a hash, so its bits are assigned to the axes in
 * turn, which selects a cell. The point lies off-center in that cell, away from the lines that would halve it.
 */
export function pointOf(id: Id, { bits, dimensions }: Pick<Rules, 'bits' | 'dimensions'>): Point {
  const { low, high } = zoneOf(id.toString(2).padStart(bits, '0'), dimensions)
  return low.map((from, axis) => from + (3 / 8) * ((high[axis] as number) - from))
}

export const halves = ({ code, low }: Zone): [Zone, Zone] => [
  zoneOf(`${code}0`, low.length),
  zoneOf(`${code}1`, low.length),
]

/** Splits a zone and returns the half that contains the point, followed by the other half. */
export function halvesFor(zone: Zone, point: Point): [Zone, Zone] {
  const [lower, upper] = halves(zone)
  return holds(lower, point) ? [lower, upper] : [upper, lower]
}

export const holds = ({ low, high }: Zone, point: Point): boolean =>
  point.every((at, axis) => at >= (low[axis] as number) && at < (high[axis] as number))

export const anyHolds = (zones: readonly Zone[], point: Point): boolean => zones.some((zone) => holds(zone, point))

/** Returns the total volume of the zones as a fraction of the whole space. */
export const volumeOf = (zones: readonly Zone[]): number => zones.reduce((sum, { code }) => sum + 2 ** -code.length, 0)

/** Two zones overlap only if one contains the other, so comparing their codes is enough. */
export const overlaps = (a: Zone, b: Zone): boolean => a.code.startsWith(b.code) || b.code.startsWith(a.code)

/** Whether two zones abut along one axis and overlap along all others, or overlap along every axis. */
export function touches(a: Zone, b: Zone): boolean {
  let abutting = 0
  for (let axis = 0; axis < a.low.length; axis++) {
    const aLow = a.low[axis] as number
    const aHigh = a.high[axis] as number
    const bLow = b.low[axis] as number
    const bHigh = b.high[axis] as number
    if (aLow < bHigh && bLow < aHigh) continue
    if (aHigh % SIDE !== bLow && bHigh % SIDE !== aLow) return false
    abutting++
  }
  return abutting <= 1
}

export const anyTouch = (some: readonly Zone[], others: readonly Zone[]): boolean =>
  some.some((a) => others.some((b) => touches(a, b)))
export const anyOverlap = (some: readonly Zone[], others: readonly Zone[]): boolean =>
  some.some((a) => others.some((b) => overlaps(a, b)))
export const sameZones = (some: readonly Zone[], others: readonly Zone[]): boolean =>
  some.length === others.length && some.every(({ code }, i) => code === others[i]?.code)

/** Returns the distance on the torus from a point to the nearest of the zones. */
export function distanceTo(zones: readonly Zone[], point: Point): number {
  let least = Number.POSITIVE_INFINITY
  for (const { low, high } of zones) {
    const squares = point.reduce((sum, at, axis) => {
      const below = (low[axis] as number) - at
      const above = at - (high[axis] as number)
      const gap = below <= 0 && above <= 0 ? 0 : Math.min((below + SIDE) % SIDE, (above + SIDE) % SIDE)
      return sum + gap * gap
    }, 0)
    least = Math.min(least, squares)
  }
  return Math.sqrt(least)
}

/** Adds a zone to a list. Two halves of the same zone are merged back into that zone. */
export function merged(zones: readonly Zone[], zone: Zone): Zone[] {
  const parent = zone.code.slice(0, -1)
  const sibling = zones.find(({ code }) => code.slice(0, -1) === parent)
  return sibling === undefined
    ? [...zones, zone]
    : merged(
        zones.filter((one) => one !== sibling),
        zoneOf(parent, zone.low.length),
      )
}

/** Returns the zones that remain after removing `part` from `zone`. */
export function carved(zone: Zone, part: Zone): Zone[] {
  if (!overlaps(zone, part)) return [zone]
  return zone.code.length >= part.code.length ? [] : halves(zone).flatMap((half) => carved(half, part))
}

const rounded = (value: number): number => Number(value.toFixed(2))

export const pointText = (point: Point): string => `(${point.map(rounded).join(', ')})`

/** Formats a zone as "x 16–32, y 32–48". */
export const zoneText = ({ low, high }: Zone): string =>
  low.map((from, axis) => `${AXES[axis]} ${rounded(from)}–${rounded(high[axis] as number)}`).join(', ')
