import { columnOfRect, rowOfRect } from '../../../scene/graphics/evenDivision.ts'
import { wrapText } from '../../../scene/graphics/fitText.ts'
import { clamp, type PixelRect, type Point, rectCenter } from '../../../scene/graphics/geometry.ts'
import type { ExplainedReplica } from '../model/placementReasons.ts'
import { type HdfsLayout, NOTE_LINE_HEIGHT } from './hdfsLayout.ts'

/** The reason for one replica of the selected block. */
export interface ReplicaCallout {
  readonly datanode: string
  readonly isLost: boolean
  readonly box: PixelRect
  readonly lines: readonly string[]
  /** The top of the datanode's card. */
  readonly target: Point
}

const WIDTH = { min: 100, max: 340 } as const
const GAP = 6
export const CALLOUT_PADDING = 5
export const CALLOUT_FONT_SIZE = 13

/** Places the reasons in the corridor, in the order of their datanodes. All get their full sentences, or none does. */
export function layOutReplicaCallouts(
  { cards, corridor, size }: HdfsLayout,
  replicas: readonly ExplainedReplica[],
): ReplicaCallout[] {
  const placed = cards
    .flatMap((card) =>
      replicas
        .filter(({ datanode }) => datanode === card.name)
        .map((replica) => ({ ...replica, target: { x: rectCenter(card).x, y: card.y } })),
    )
    .sort((a, b) => a.target.x - b.target.x)
  if (placed.length === 0) return []
  const area = { x: GAP, y: corridor.y + GAP, width: size.width - 2 * GAP, height: corridor.height - 2 * GAP }
  const columns = clamp(Math.floor(area.width / WIDTH.min), 1, placed.length)
  const rows = Math.ceil(placed.length / columns)
  const cellAt = (i: number) => rowOfRect(columnOfRect(area, columns, GAP, Math.floor(i / rows)), rows, 2, i % rows)
  const width = Math.min(WIDTH.max, cellAt(0).width)
  const maxLines = Math.max(1, Math.floor((cellAt(0).height - CALLOUT_PADDING) / NOTE_LINE_HEIGHT))
  const wrap = (text: string, limit: number) => wrapText(text, width - 2 * CALLOUT_PADDING, CALLOUT_FONT_SIZE, limit)
  const hasSentences = placed.every(({ sentence }) => wrap(sentence, Infinity).length <= maxLines)
  return placed.map(({ datanode, isLost, sentence, phrase, target }, i) => {
    const cell = cellAt(i)
    const lines = wrap(hasSentences ? sentence : phrase, maxLines)
    const height = Math.min(cell.height, lines.length * NOTE_LINE_HEIGHT + 2 * CALLOUT_PADDING)
    const x = clamp(target.x - width / 2, cell.x, cell.x + cell.width - width)
    return { datanode, isLost, lines, target, box: { x, y: cell.y + (cell.height - height) / 3, width, height } }
  })
}
