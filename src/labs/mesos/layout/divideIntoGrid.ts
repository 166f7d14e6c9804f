import { createArray } from '../../../engine/text/collections.ts'
import { clamp, type PixelRect } from '../../../scene/graphics/geometry.ts'

/** Returns equal boxes that fill an area row by row. Small boxes get small gaps. */
export function divideIntoGrid(area: PixelRect, count: number, columns: number): PixelRect[] {
  const rows = Math.ceil(count / columns)
  const gap = clamp((area.height / rows - 56) / 8, 4, 14)
  const [across, down] = [(area.width + gap) / columns, (area.height + gap) / rows]
  return createArray(count, (i) => ({
    x: area.x + (i % columns) * across,
    y: area.y + Math.floor(i / columns) * down,
    width: across - gap,
    height: down - gap,
  }))
}
