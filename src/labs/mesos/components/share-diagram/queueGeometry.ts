import { estimateTextWidth } from '../../../../scene/graphics/fitText.ts'
import { clamp, type PixelRect, rectCenter } from '../../../../scene/graphics/geometry.ts'
import type { DominantShareDiagramLayout, ShareDiagramRow } from '../../layout/dominantShareDiagram.ts'
import { pickTextThatFits, widthOfMesosTaskChip } from '../figureParts.tsx'

/** The space for the word "Waiting" before the first task of a wide queue. */
const WAITING_LABEL_WIDTH = 84

type SlotState = 'next' | 'new'

/** Returns the line that holds a queue's text. It lies at the far side of its row, to leave space for the arrow. */
export function getQueueLine({ box, side, framework }: ShareDiagramRow, { area }: DominantShareDiagramLayout) {
  const height = clamp(box.height - 12, 22, 36)
  const margin = Math.min(10, (box.height - height) / 2)
  const y = side < 0 ? box.y + margin : box.y + box.height - height - margin
  const isWide = box.width > 600
  const titleSize = isWide ? 17 : 14
  const titles = isWide ? [`Framework ${framework.name}`, framework.name] : [framework.name]
  const title = pickTextThatFits(titles, box.width / 5, titleSize) || framework.identity.letters
  return {
    line: { x: area.x, y, width: area.width, height },
    isWide,
    title,
    titleSize,
    titleEnd: Math.max(box.x, area.x + estimateTextWidth(title, titleSize) + 10),
    labelWidth: isWide ? WAITING_LABEL_WIDTH : 4,
  }
}

/** Returns the framework's slot in the bar that is nearest to its queue. */
export function findSlotOfQueue(
  { framework, side }: ShareDiagramRow,
  { bars }: DominantShareDiagramLayout,
  state: SlotState,
): PixelRect | undefined {
  return bars.at(side < 0 ? 0 : -1)?.slots.find((slot) => slot.framework === framework && slot.state === state)?.box
}

/** Returns the box of the first waiting task. It lines up with the slot in this state, so the task moves vertically. */
export function getQueueHead(row: ShareDiagramRow, diagram: DominantShareDiagramLayout, state: SlotState): PixelRect {
  const { line, isWide, titleEnd, labelWidth } = getQueueLine(row, diagram)
  const { waiting } = row.framework
  const width = Math.max(34, ...waiting.map(widthOfMesosTaskChip)) + (line.height > 30 && isWide ? 22 : 0)
  const { x } = rectCenter(findSlotOfQueue(row, diagram, state) ?? row.box)
  // The other waiting tasks need at least one place, for their count.
  const maxX = line.x + line.width - (waiting.length > 1 ? 2 * width + 8 : width)
  return { ...line, x: clamp(x - width / 2, titleEnd + labelWidth, maxX), width }
}
