import type { PixelBounds } from './camera.ts'
import type { Size } from './figureSpace.ts'
import { formatSvgPoint, type Point } from './geometry.ts'

/** Converts between an identifier and its drawn position, which is also measured in identifiers. */
export interface RingSpread {
  positionOf(id: number): number
  idAt(position: number): number
  /** Set if the scale is far from uniform: an identifier in the middle of the compressed part of the ring. */
  readonly compressedId: number | undefined
}

export interface RingCircle {
  readonly centre: Point
  readonly radius: number
}

/** The geometry of an identifier ring. Identifier 0 is at the top, and identifiers increase clockwise. */
export interface RingLayout extends RingCircle {
  /** Number of identifiers: 2^bits. */
  readonly size: number
  /** The radius when the whole ring is visible. Defaults to `radius`. */
  readonly unzoomedRadius?: number

  /**
   * The part of the figure that belongs to the ring, which pointers and captions must stay within. Undefined means no
   * limit.
   */
  readonly bounds?: PixelBounds
  /** Present if the ring is not drawn exactly to scale. */
  readonly spread?: RingSpread | undefined
}

/** Returns the angle of an identifier in radians, clockwise from the top. */
export function ringAngleAtId({ size, spread }: RingLayout, id: number): number {
  return ((spread?.positionOf(id) ?? id) / size) * 2 * Math.PI
}

/** Returns the point at `angle` (clockwise from the top), `offset` outside the ring. */
export function ringPointAtAngle({ centre, radius }: RingCircle, angle: number, offset = 0): Point {
  const r = radius + offset
  return { x: centre.x + r * Math.sin(angle), y: centre.y - r * Math.cos(angle) }
}

/** Returns the unit vector from the center of the ring toward an identifier. */
export function unitVectorTowardRingId(layout: RingLayout, id: number): Point {
  return pointAroundOrigin(ringAngleAtId(layout, id), 1)
}

/** Returns the point that is `radius` away from (0, 0), at `angle` clockwise from the top. */
export function pointAroundOrigin(angle: number, radius: number): Point {
  return { x: radius * Math.sin(angle), y: -radius * Math.cos(angle) }
}

/** Returns the SVG path of a clockwise arc. The path has two halves, because one SVG arc cannot be a full circle. */
export function ringArcSvgPath(layout: RingCircle, start: number, sweep: number, offset = 0): string {
  const points = [0, 0.5, 1].map((t) => formatSvgPoint(ringPointAtAngle(layout, start + t * sweep, offset)))
  return `M${points.join(`A${layout.radius + offset} ${layout.radius + offset} 0 0 1 `)}`
}

export const centerOfFigure = ({ width, height }: Size): Point => ({ x: width / 2, y: height / 2 })

/** Returns the fractional identifier, in [0, size), that lies in the direction of a point. */
export function ringIdAtPoint({ centre, size, spread }: RingLayout, { x, y }: Point): number {
  const turn = Math.atan2(x - centre.x, centre.y - y) / (2 * Math.PI)
  const position = ((turn < 0 ? turn + 1 : turn) * size) % size
  return spread ? (spread.idAt(position) + size) % size : position
}

/** Returns the position of an identifier, `offset` outside the ring. */
export function ringPointAtId(layout: RingLayout, id: number, offset = 0): Point {
  return ringPointAtAngle(layout, ringAngleAtId(layout, id), offset)
}

/** Returns the clockwise angle from one identifier to another, in (0, 2π]. Equal identifiers give a full turn. */
export function clockwiseAngle(layout: RingLayout, from: number, to: number): number {
  const { size, spread } = layout
  const span = (to - from + size) % size || size
  return spread ? ringAngleAtId(layout, from + span) - ringAngleAtId(layout, from) : span * ((2 * Math.PI) / size)
}

/** Returns the SVG path of the diamond that represents a key. */
export const createDiamondSvgPath = ({ x, y }: Point, radius: number): string =>
  `M${x} ${y - radius}l${radius} ${radius}l${-radius} ${radius}l${-radius} ${-radius}z`
