import { maxOverItems } from '../../../../engine/text/collections.ts'
import type { PixelRect } from '../../../../scene/graphics/geometry.ts'
import { MIN_ONE_LINE_QUEUE_WIDTH, type ShareDiagramRow } from '../../layout/dominantShareDiagram.ts'
import { widthOfMesosTaskChip } from '../figureParts.tsx'

/** Divides a framework's row into its title and its body, which is beside the title or below it. */
export function getQueueRowParts({ box }: ShareDiagramRow) {
  const isOneLine = box.width >= MIN_ONE_LINE_QUEUE_WIDTH
  const [left, top] = isOneLine ? [0.42 * box.width, 0] : [0, (box.height > 64 ? 0.52 : 0.42) * box.height]
  return {
    isWide: box.width > 300,
    titleY: box.y + (isOneLine ? 0.5 * box.height : top - 10),
    titleWidth: isOneLine ? left - 12 : box.width,
    body: { x: box.x + left, y: box.y + top, width: box.width - left, height: box.height - top },
  }
}

/** Returns the box of the first waiting task. If it can, a row leaves space for the word "Waiting" before it. */
export function getQueueHead(row: ShareDiagramRow): PixelRect {
  const { body, isWide } = getQueueRowParts(row)
  const height = Math.min(36, body.height - 8)
  const width = maxOverItems(row.framework.waiting, widthOfMesosTaskChip, 34) + (isWide ? height / 2 : 0)
  return {
    x: body.x + (isWide ? 68 : body.width > 220 ? 56 : 0),
    y: body.y + (body.height - height) / 2,
    width,
    height,
  }
}
