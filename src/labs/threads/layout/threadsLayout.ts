import { createMap } from '../../../engine/text/collections.ts'
import type { ThreadsSnapshot } from '../../../protocols/threads/snapshot.ts'
import { SHARED_MEMORY_ADDRESS } from '../../../protocols/threads/state.ts'
import type { Size } from '../../../scene/graphics/figureSpace.ts'
import {
  type BezierCurve,
  clamp,
  interpolatePoints,
  type PixelRect,
  type Point,
  rectCenter,
} from '../../../scene/graphics/geometry.ts'

/** The center and size of a shape. */
export type CenteredBox = Point & Size

/** The positions of all shapes. They stay the same for the whole run. */
interface ThreadsLayout {
  /** The area that the figure fills. */
  readonly area: PixelRect
  /** The box of each thread, and one box for the whole shared memory. */
  readonly nodes: ReadonlyMap<string, CenteredBox>
  readonly cells: ReadonlyMap<string, CenteredBox>
  /** Whether each thread's box has space for its program. */
  readonly hasPrograms?: boolean
  /** Present only for the dining philosophers. */
  readonly table?: DiningTableLayout
}

export interface DiningTableLayout extends Point {
  /** The distance from the center of the table to a philosopher. */
  readonly radius: number
  readonly seats: number
}

export const PHILOSOPHER_RADIUS = 22

/**
 * Returns the point at distance `radius` from the table's center, in the direction of a seat. Seat 0 is at the top, and
 * the numbers increase counterclockwise. A fractional `seat` gives a point between two seats.
 */
export function pointAtDiningSeat({ x, y, seats }: DiningTableLayout, seat: number, radius: number): Point {
  const angle = (2 * Math.PI * seat) / seats
  return { x: x - radius * Math.sin(angle), y: y - radius * Math.cos(angle) }
}

/** The box of a thread that shows its program, and the smallest area that has space for such boxes. */
const PROGRAM_BOX = { width: 190, height: 132, maxLines: 3, maxCharacters: 16, minAreaHeight: 320 } as const

/** @param wantsPrograms whether the threads should show their programs, if those are short enough. */
export function layOutThreads(
  { code, memory }: ThreadsSnapshot,
  area: PixelRect,
  wantsPrograms = false,
): ThreadsLayout {
  const middle = rectCenter(area)
  if (memory.setup.program === 'philosophers') {
    const radius = Math.min(area.width, area.height) / 2 - PHILOSOPHER_RADIUS - 6
    const table = { ...middle, radius, seats: code.threads.length }
    const size = 2 * PHILOSOPHER_RADIUS
    const nodes = createMap(code.threads, (_, i) => ({
      ...pointAtDiningSeat(table, i, radius),
      width: size,
      height: size,
    }))
    return {
      area,
      table,
      nodes: nodes.set(SHARED_MEMORY_ADDRESS, { ...middle, width: 0, height: 0 }),
      cells: new Map(),
    }
  }
  const height = Math.min(area.height, 430)
  const [top, bottom] = [middle.y - height / 2, middle.y + height / 2]
  const row = (names: readonly string[], y: number, maxWidth: number, boxHeight: number) => {
    const pitch = Math.min(area.width / names.length, 1.7 * maxWidth)
    const size = { width: Math.min(maxWidth, pitch - 8), height: boxHeight }
    return names.map((name, i): [string, CenteredBox] => [
      name,
      { x: middle.x + (i - (names.length - 1) / 2) * pitch, y, ...size },
    ])
  }
  const shared = Object.keys(code.shared)
  if (shared.length === 0) {
    const [master = [], workers = []] = code.routines.map(({ threads }) => threads)
    return {
      area,
      nodes: new Map([...row(master, top + 40, 300, 70), ...row(workers, bottom - 40, 120, 70)]),
      cells: new Map(),
    }
  }
  const band = { x: middle.x, y: bottom - 48, width: area.width, height: 96 }
  const hasPrograms =
    wantsPrograms &&
    code.lines.size <= PROGRAM_BOX.maxLines &&
    [...code.lines.values()].every(({ text }) => text.length <= PROGRAM_BOX.maxCharacters) &&
    area.width >= code.threads.length * (PROGRAM_BOX.width + 8) &&
    height >= PROGRAM_BOX.minAreaHeight
  const threads = hasPrograms
    ? row(code.threads, top + 12 + PROGRAM_BOX.height / 2, PROGRAM_BOX.width, PROGRAM_BOX.height)
    : // Leave space above the threads for the wait-for arrows.
      row(code.threads, top + Math.min(60, height * 0.13) + 35, 120, 70)
  return {
    area,
    hasPrograms,
    nodes: new Map([...threads, [SHARED_MEMORY_ADDRESS, band]]),
    cells: new Map(row(shared, bottom - 66, 72, 42)),
  }
}

/**
 * Returns a line between the edges of two shapes in different rows. Lines in opposite directions are offset from each
 * other.
 */
export function curveBetweenShapes(a: CenteredBox, b: CenteredBox): BezierCurve {
  const down = Math.sign(b.y - a.y)
  const port = (own: CenteredBox, other: CenteredBox, side: number) => ({
    x: own.x + clamp((other.x - own.x) / 7, -own.width / 3, own.width / 3) + 5 * down,
    y: own.y + side * (own.height / 2 + 3),
  })
  const [from, to] = [port(a, b, down), port(b, a, -down)]
  return { from, control: interpolatePoints(from, to, 0.5), to }
}

/**
 * Returns the curve for an edge of the wait-for graph. Between two threads in the same row, the curve is an arc, and a
 * longer arc is higher. Between rows, it is a straight line.
 */
export function curveOfWaitForGraphEdge(a: CenteredBox, b: CenteredBox, area: PixelRect): BezierCurve {
  if (a.y !== b.y) return curveBetweenShapes(a, b)
  const y = a.y - a.height / 2 - 2
  const span = Math.abs(b.x - a.x) / area.width
  const side = Math.sign(b.x - a.x) || 1
  const inset = side * a.width * (side > 0 ? 0.36 - 0.3 * span : 0.08 - 0.3 * span)
  const top = y - Math.min(y - area.y, 60) * (0.4 + 0.6 * span + (side > 0 ? 0 : 0.4))
  const [from, to] = [a.x + inset, b.x - inset]
  return { from: { x: from, y }, control: { x: from, y: top }, control2: { x: to, y: top }, to: { x: to, y } }
}
