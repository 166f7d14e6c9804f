import { clamp, type PixelRect, type Point } from '../../../scene/graphics/geometry.ts'

/** A grid of equal squares, filled row by row from the top left. */
export interface AgentGridGeometry {
  readonly area: PixelRect
  readonly count: number
  readonly columns: number
  /** The distance from one square to the next. */
  readonly pitch: number
}

/** Limits the size of an agent's square, including the gap to the next square. */
const MAX_PITCH = 40

/** Returns the grid with the largest squares that fits `count` squares into an area. */
export function layOutAgentGrid(count: number, area: PixelRect): AgentGridGeometry {
  const [width, height] = [Math.max(1, area.width), Math.max(1, area.height)]
  // Try two grids: one whose columns fill the width, and one whose rows fill the height. Use the grid with the larger
  // squares.
  const across = Math.max(1, Math.ceil(Math.sqrt((count * width) / height)))
  const down = Math.max(1, Math.ceil(Math.sqrt((count * height) / width)))
  const byColumns = Math.min(width / across, height / Math.ceil(count / across))
  const byRows = Math.min(height / down, width / Math.ceil(count / down))
  const pitch = clamp(Math.max(byColumns, byRows), 1, MAX_PITCH)
  // The epsilon is needed because rounding can make `width / pitch` slightly less than a whole number.
  return { area, count, columns: Math.max(1, Math.floor(width / pitch + 1e-6)), pitch }
}

/** Returns the square of an agent, without the gap to the next square. */
export function getAgentCellBox({ area, columns, pitch }: AgentGridGeometry, index: number): PixelRect {
  const size = pitch - gapOf(pitch)
  return {
    x: area.x + (index % columns) * pitch,
    y: area.y + Math.floor(index / columns) * pitch,
    width: size,
    height: size,
  }
}

const gapOf = (pitch: number) => (pitch >= 20 ? 3 : pitch >= 8 ? 1.5 : pitch >= 4 ? 1 : 0)

/** Returns the index of the agent whose square, including its gap, contains the point. */
export function findAgentCellAt(
  { area, count, columns, pitch }: AgentGridGeometry,
  { x, y }: Point,
): number | undefined {
  const column = Math.floor((x - area.x) / pitch)
  const row = Math.floor((y - area.y) / pitch)
  const index = row * columns + column
  return column >= 0 && column < columns && row >= 0 && index < count ? index : undefined
}
