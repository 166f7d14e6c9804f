import type { Id } from '../../../protocols/dht/identifiers.ts'
import { textWidth } from '../../../scene/fitText.ts'
import type { Box, Curve, Point } from '../../../scene/geometry.ts'
import type { Wrapped } from '../../../scene/way.ts'
import type { Size } from '../../../ui/useSize.ts'

/** What something covers, around its middle. */
export interface Patch extends Size {
  readonly at: Point
}

/** A node on a figure: round, a pill where its identifier is long, or a dot where that has no room. */
export interface PeerMark extends Patch {
  readonly id: Id
  readonly isNamed: boolean
  /** The subject has no entry for it. */
  readonly isStranger?: boolean
}

/** What the three figures have in common. Lengths are pixels before zoom. */
export interface Plan {
  readonly marks: ReadonlyMap<Id, PeerMark>
  /** Points that capsules keep clear of, the most important first. */
  readonly spots?: readonly { readonly at: Point }[]
  /** Where capsules may rest. */
  readonly area: Box
  /** @param bend 0 for the plainest way, up to 3 for those that make room for a capsule. */
  wayOf(from: PeerMark, to: PeerMark, bend: number): Curve | Wrapped
  /** Which node a point beside all marks means. */
  nodeAt?(point: Point): Id | undefined
}

/** The smallest words of a figure, and the height of a line of them. */
export const SMALL = 13
export const LINE = 19

/** Below this width what explains a figure stands under it, not beside it. */
export const NARROW = 520

export function peerMark(id: Id, at: Point, height: number): PeerMark {
  return {
    id,
    at,
    height,
    width: Math.max(height, textWidth(String(id), nameSize(height)) + (id > 99 ? 14 : 8)),
    isNamed: true,
  }
}

export const nameSize = (height: number): number => (height >= 28 ? 15 : SMALL)

/** Marks in the order of their importance: one that would cover another is a dot. */
export function keptApart(wanted: readonly PeerMark[]): Map<Id, PeerMark> {
  const named: PeerMark[] = []
  const covers = (a: PeerMark, b: PeerMark) => {
    const reach = (a.height + b.height) / 2
    const beyond = Math.abs(a.at.x - b.at.x) - ((a.width + b.width) / 2 - reach)
    return Math.hypot(Math.max(0, beyond), a.at.y - b.at.y) < reach - 1
  }
  return new Map(
    wanted.map((mark) => {
      if (!mark.isNamed || named.some((other) => covers(mark, other)))
        return [mark.id, { ...mark, width: 8, height: 8, isNamed: false }]
      named.push(mark)
      return [mark.id, mark]
    }),
  )
}

/** The node that somebody points at. */
export function pointedAt(plan: Plan, point: Point): Id | undefined {
  const hit = [...plan.marks.values()].find(
    ({ at, width, height }) => Math.abs(at.x - point.x) <= width / 2 && Math.abs(at.y - point.y) <= height / 2,
  )
  return hit?.id ?? plan.nodeAt?.(point)
}

export const isInBox = ({ x, y, width, height }: Box, point: Point): boolean =>
  point.x >= x && point.x < x + width && point.y >= y && point.y < y + height

/** The last items of a list that fit so many lines; where they are not all, one line says how many came before. */
export function lastThatFit<T>(items: readonly T[], lines: number): { shown: readonly T[]; earlier: number } {
  const earlier = items.length <= lines ? 0 : Math.max(0, items.length - Math.max(1, Math.floor(lines) - 1))
  return { shown: items.slice(earlier), earlier }
}
