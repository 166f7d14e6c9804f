import type { Point } from '../../../scene/geometry.ts'

/** A rectangle, given by its center and size. */
export interface Room extends Point {
  readonly width: number
  readonly height: number
}

export const covers = (a: Room, b: Room) =>
  Math.abs(a.x - b.x) < (a.width + b.width) / 2 && Math.abs(a.y - b.y) < (a.height + b.height) / 2
