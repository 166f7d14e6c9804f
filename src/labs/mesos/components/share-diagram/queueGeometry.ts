import { maxOverItems } from '../../../../engine/text/collections.ts'
import type { PixelRect } from '../../../../scene/graphics/geometry.ts'
import type { ShareDiagramRow } from '../../layout/dominantShareDiagram.ts'
import { widthOfMesosTaskChip } from '../figureParts.tsx'

/** Divides a framework's card into its title line and the body below it. */
export function getShareCardParts({ box }: ShareDiagramRow) {
  const isWide = box.width > 300
  const padding = isWide ? 16 : 7
  const titleHeight = 0.38 * box.height
  const margin = box.height > 80 ? 8 : 3
  return {
    isWide,
    titleY: box.y + 0.58 * titleHeight,
    body: {
      x: box.x + padding,
      y: box.y + titleHeight,
      width: box.width - 2 * padding,
      height: box.height - titleHeight - margin,
    },
  }
}

/** Returns the box of the first waiting task. A wide card leaves space for the word "Waiting" before it. */
export function getQueueHead(row: ShareDiagramRow): PixelRect {
  const { body, isWide } = getShareCardParts(row)
  const height = Math.min(32, body.height - 8)
  const width = maxOverItems(row.framework.waiting, widthOfMesosTaskChip, 34) + (isWide ? 8 : 0)
  return { x: body.x + (isWide ? 68 : 0), y: body.y + (body.height - height) / 2, width, height }
}
