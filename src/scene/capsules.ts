import { type Box, contains } from './camera.ts'
import type { Curve, Point } from './geometry.ts'
import { DEPTHS } from './ringPointers.ts'
import { type Way, wayPoint } from './way.ts'

/** Where on its way a capsule rests, the best place first; the others where part of the way is out of sight. */
const RESTS = [0.5, 0.42, 0.58, 0.34, 0.66] as const

const FURTHER_RESTS = [0.26, 0.74, 0.18, 0.82, 0.9] as const

/** Height of a capsule and width of one of its characters, in pixels before zoom. */
export const CAPSULE = { height: 28, character: 9.05, padding: 22 } as const

/** A message to be drawn: its way at a depth, and the size of its capsule. */
export interface CapsuleRequest<W extends Way = Curve> {
  readonly curveAt: (depth: number) => W
  readonly width: number
}

/** Where a capsule rests, and on which curve. */
export interface CapsulePlace<W extends Way = Curve> {
  readonly curve: W
  readonly rest: number
  /** There is no room for its words. */
  readonly small: boolean
}

/** What capsules keep clear of. */
export interface Surroundings {
  /** The height of a capsule. */
  readonly height: number
  readonly nodes: readonly { readonly at: Point; readonly radius: number }[]
  /** Where they may rest, if that is not everywhere. */
  readonly area?: Box | undefined
  /** The first one, too, loses its words rather than cover something. */
  readonly neverCovers?: boolean
  /** What they stay inside of where they can: the ring. */
  readonly ring?: { readonly centre: Point; readonly radius: number } | undefined
}

/**
 * Rests each capsule where it covers no node, no other capsule and nothing of the ring: in the middle of its way, a
 * little off it, on a deeper way, or nearer to an end. Who comes first has the better place.
 */
export function placeCapsules<W extends Way>(
  requests: readonly CapsuleRequest<W>[],
  { height, nodes, area, ring, neverCovers = false }: Surroundings,
): CapsulePlace<W>[] {
  const taken: { at: Point; width: number }[] = []
  const further = [...RESTS, ...FURTHER_RESTS]
  return requests.map(({ curveAt, width }) => {
    const isFree = (at: Point) =>
      (area === undefined || contains(area, at)) &&
      taken.every((o) => Math.abs(o.at.x - at.x) > (o.width + width) / 2 + 4 || Math.abs(o.at.y - at.y) > height + 4) &&
      nodes.every(
        (o) =>
          Math.abs(o.at.x - at.x) > o.radius + width / 2 + 2 || Math.abs(o.at.y - at.y) > o.radius + height / 2 + 2,
      )
    const isInside = ({ x, y }: Point) =>
      ring === undefined ||
      Math.hypot(Math.abs(x - ring.centre.x) + width / 2, Math.abs(y - ring.centre.y) + height / 2) < ring.radius
    const find = (rests: readonly number[], isGood: (at: Point) => boolean): CapsulePlace<W> | undefined => {
      for (const depth of DEPTHS) {
        const curve = curveAt(depth)
        const rest = rests.find((t) => isGood(wayPoint(curve, t)))
        if (rest !== undefined) return { curve, rest, small: false }
      }
      return undefined
    }
    const isBest = (at: Point) => isInside(at) && isFree(at)
    const place =
      find(area === undefined ? RESTS : further, isBest) ?? (ring && find(further, isBest)) ?? find(further, isFree)
    if (place === undefined) return { curve: curveAt(DEPTHS[0]), rest: 0.5, small: neverCovers || taken.length > 0 }
    taken.push({ at: wayPoint(place.curve, place.rest), width })
    return place
  })
}
