import type { DhtId } from '../../../../protocols/dht/identifiers.ts'
import { formatSvgPoint, type Point } from '../../../../scene/geometry.ts'
import type { ElementSize } from '../../../../ui/useSize.ts'
import { legsAt, reachedBy, type Trip } from '../race.ts'
import type { Pill, Word } from './sketch.ts'

export const NO_EXTENT: ElementSize = { width: 0, height: 0 }

export const widthOf = (id: DhtId): number => 8.2 * String(id).length

export const pillOf = (id: DhtId, at: Point, height = 24): Pill => ({
  id,
  at,
  height,
  width: Math.max(24, widthOf(id) + 8),
})

export const nameOf = ({ testbed }: Trip, id: DhtId, at: Point): Word => ({
  kind: testbed.failed.has(id) ? 'failed' : 'plain',
  text: String(id),
  at,
})

/** Returns the nodes that the lookup has reached so far, and the nodes that it contacts in this step. */
export function metBy(trip: Trip, step: number): DhtId[] {
  return [...reachedBy(trip, step), ...legsAt(trip, step).map(({ to }) => to)]
}

export const circlePath = ({ x, y }: Point, r: number): string =>
  `M${formatSvgPoint({ x: x - r, y })}a${r} ${r} 0 1 0 ${2 * r} 0a${r} ${r} 0 1 0 ${-2 * r} 0`

export const crossPath = (at: Point): string => `M${formatSvgPoint(at)}m-3 -3l6 6m0 -6l-6 6`
