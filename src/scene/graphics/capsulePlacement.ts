import { MESSAGE_CURVE_DEPTHS } from '../../labs/dht/ring/ringPointers.ts'
import { boundsContain, type PixelBounds } from './camera.ts'
import type { BezierCurve, Point } from './geometry.ts'
import { pointOnTravelPath, type TravelPath } from './travelPath.ts'

/**
 * Candidate positions (0..1) of a message capsule along its path, best first. The fallback positions are used when
 * these are occupied or off screen.
 */
const REST_POSITIONS = [0.5, 0.42, 0.58, 0.34, 0.66] as const

const FALLBACK_REST_POSITIONS = [0.26, 0.74, 0.18, 0.82, 0.9] as const

/** The height, character width and padding of a message capsule, in pixels before zoom. */
export const MESSAGE_CAPSULE_SIZE = { height: 28, character: 9.05, padding: 22 } as const

/** A message capsule to be placed: its path for a given depth of curvature, and its width. */
export interface CapsuleRequest<W extends TravelPath = BezierCurve> {
  readonly curveAt: (depth: number) => W
  readonly width: number
}

/** The path chosen for a message capsule, and the capsule's position (0..1) on that path. */
export interface CapsulePlacement<W extends TravelPath = BezierCurve> {
  readonly curve: W
  readonly rest: number
  /** Whether the capsule is drawn without its label, for lack of space. */
  readonly small: boolean
}

/** The obstacles and bounds for placing message capsules. */
export interface CapsuleConstraints {
  /** The height of a capsule. */
  readonly height: number
  readonly nodes: readonly { readonly at: Point; readonly radius: number }[]
  /** The area in which capsules must stay. Undefined means no limit. */
  readonly area?: PixelBounds | undefined
  /** Whether even the first capsule drops its label rather than overlap something. */
  readonly neverCovers?: boolean
  /** A ring that capsules stay inside if possible. */
  readonly ring?: { readonly centre: Point; readonly radius: number } | undefined
}

/**
 * Places each message capsule so that it overlaps no node, no other capsule and no part of the ring. Tries the middle
 * of the path, then positions near the middle, then a deeper curve, then positions near the ends. Earlier requests get
 * the better positions.
 */
export function placeCapsules<W extends TravelPath>(
  requests: readonly CapsuleRequest<W>[],
  { height, nodes, area, ring, neverCovers = false }: CapsuleConstraints,
): CapsulePlacement<W>[] {
  const taken: { at: Point; width: number }[] = []
  const allPositions = [...REST_POSITIONS, ...FALLBACK_REST_POSITIONS]
  return requests.map(({ curveAt, width }) => {
    const isFree = (at: Point) =>
      (area === undefined || boundsContain(area, at)) &&
      taken.every((o) => Math.abs(o.at.x - at.x) > (o.width + width) / 2 + 4 || Math.abs(o.at.y - at.y) > height + 4) &&
      nodes.every(
        (o) =>
          Math.abs(o.at.x - at.x) > o.radius + width / 2 + 2 || Math.abs(o.at.y - at.y) > o.radius + height / 2 + 2,
      )
    const isInside = ({ x, y }: Point) =>
      ring === undefined ||
      Math.hypot(Math.abs(x - ring.centre.x) + width / 2, Math.abs(y - ring.centre.y) + height / 2) < ring.radius
    const find = (positions: readonly number[], isGood: (at: Point) => boolean): CapsulePlacement<W> | undefined => {
      for (const depth of MESSAGE_CURVE_DEPTHS) {
        const curve = curveAt(depth)
        const rest = positions.find((t) => isGood(pointOnTravelPath(curve, t)))
        if (rest !== undefined) return { curve, rest, small: false }
      }
      return undefined
    }
    const isBest = (at: Point) => isInside(at) && isFree(at)
    const placement =
      find(area === undefined ? REST_POSITIONS : allPositions, isBest) ??
      (ring && find(allPositions, isBest)) ??
      find(allPositions, isFree)
    if (placement === undefined)
      return { curve: curveAt(MESSAGE_CURVE_DEPTHS[0]), rest: 0.5, small: neverCovers || taken.length > 0 }
    taken.push({ at: pointOnTravelPath(placement.curve, placement.rest), width })
    return placement
  })
}
