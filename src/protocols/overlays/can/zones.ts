import type { Id } from '../../dht/identifiers.ts'
import type { Rules } from '../rules.ts'

/** Every coordinate runs from 0 to this, and then begins again: the space is a torus. */
export const SIDE = 64
export const AXES = ['x', 'y', 'z', 'w'] as const

export type Point = readonly number[]

/** A part of the space that comes of halving it, along one axis after the other. */
export interface Zone {
  /** The halves that lead to it: 0 the lower, 1 the upper. Empty for the whole space. */
  readonly code: string
  readonly low: Point
  /** Not a part of it. */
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
 * The point of a key, or of a node that joins. An identifier is a hash already: its bits go to the axes in turn, and name
 * a cell. The point lies inside that, off the lines that would halve it.
 */
export function pointOf(id: Id, { bits, dimensions }: Pick<Rules, 'bits' | 'dimensions'>): Point {
  const { low, high } = zoneOf(id.toString(2).padStart(bits, '0'), dimensions)
  return low.map((from, axis) => from + (3 / 8) * ((high[axis] as number) - from))
}

export const halves = ({ code, low }: Zone): [Zone, Zone] => [
  zoneOf(`${code}0`, low.length),
  zoneOf(`${code}1`, low.length),
]

/** The half with the point, then the other. */
export function halvesFor(zone: Zone, point: Point): [Zone, Zone] {
  const [lower, upper] = halves(zone)
  return holds(lower, point) ? [lower, upper] : [upper, lower]
}

export const holds = ({ low, high }: Zone, point: Point): boolean =>
  point.every((at, axis) => at >= (low[axis] as number) && at < (high[axis] as number))

export const anyHolds = (zones: readonly Zone[], point: Point): boolean => zones.some((zone) => holds(zone, point))

/** As a part of the whole space. */
export const volumeOf = (zones: readonly Zone[]): number => zones.reduce((sum, { code }) => sum + 2 ** -code.length, 0)

/** Zones overlap only where one lies within the other. */
export const overlaps = (a: Zone, b: Zone): boolean => a.code.startsWith(b.code) || b.code.startsWith(a.code)

/** Whether two zones abut along one axis and overlap along all others, or overlap altogether. */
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

/** To the nearest point of any of the zones, around the torus. */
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

/** Some zones and one more; two halves of a zone become that zone again. */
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

/** What is left of a zone without another. */
export function carved(zone: Zone, part: Zone): Zone[] {
  if (!overlaps(zone, part)) return [zone]
  return zone.code.length >= part.code.length ? [] : halves(zone).flatMap((half) => carved(half, part))
}

const rounded = (value: number): number => Number(value.toFixed(2))

export const pointText = (point: Point): string => `(${point.map(rounded).join(', ')})`

/** "x 16–32, y 32–48". */
export const zoneText = ({ low, high }: Zone): string =>
  low.map((from, axis) => `${AXES[axis]} ${rounded(from)}–${rounded(high[axis] as number)}`).join(', ')
