import type { CSSProperties } from 'react'
import { maxOverItems } from '../../engine/text/collections.ts'
import { firstTextThatFits } from '../../scene/graphics/firstTextThatFits.ts'
import type { PixelRect } from '../../scene/graphics/geometry.ts'
import { FigureText } from '../marks/FigureText.tsx'
import { DiagramBox } from './DiagramBox.tsx'
import type { TimeChartBar } from './timeChartRows.ts'

interface TimeChartBarsProps {
  readonly bars: readonly TimeChartBar[]
  readonly now_s: number
  readonly fontSize: number
  /** No label reaches beyond this x coordinate. */
  readonly right: number
  xAt(time_s: number): number
  laneAt(slot: number): PixelRect
}

const MIN_FONT_SIZE = 13
const MIN_LABELED_HEIGHT = 10
const LABEL_GAP = 10

/** Draws the bars of one row. A label that does not fit into its bar goes beside it, where the row is free. */
export function TimeChartBars({ bars, now_s, fontSize, right, xAt, laneAt }: TimeChartBarsProps) {
  return bars.map((bar, k) => {
    const { from_s, to_s, look, slot = 0, span = 1, isMark, canLabelPrecede, colors } = bar
    const [{ y }, bottom] = [laneAt(slot), laneAt(slot + span - 1)]
    const box = { x: xAt(from_s), y, width: Math.max(2, xAt(to_s) - xAt(from_s)), height: bottom.y + bottom.height - y }
    // A label in a low bar would touch the labels of the next slots.
    const size = Math.min(fontSize, Math.max(MIN_FONT_SIZE, Math.floor(box.height)))
    const labels = box.height < MIN_LABELED_HEIGHT ? [] : bar.labels
    const lane = bars.filter((other) => (other.slot ?? 0) < slot + span && slot < (other.slot ?? 0) + (other.span ?? 1))
    const fitBetween = (start: number, end: number) => firstTextThatFits(labels, end - start - 2 * LABEL_GAP, size)
    const after =
      (isMark || lane.at(-1) === bar) && fitBetween(xAt(to_s), isMark ? xAt(bars[k + 1]?.from_s ?? now_s) : right)
    const before =
      canLabelPrecede &&
      fitBetween(xAt(maxOverItems(lane, (other) => (other.from_s < from_s ? other.to_s : 0), 0)), box.x)
    // A running bar has free space after it, so it needs no abbreviation.
    const isFullLabelBeside = before === labels[0] || (after === labels[0] && to_s === now_s)
    const label = firstTextThatFits(isFullLabelBeside ? labels.slice(0, 1) : labels, box.width - 4, size)
    return (
      <g key={k} style={colors as CSSProperties}>
        <DiagramBox box={box} radius={4} look={look} label={label} fontSize={size} />
        {!label && (
          <FigureText
            x={before ? box.x - LABEL_GAP : xAt(to_s) + LABEL_GAP}
            y={y + box.height / 2}
            anchor={before ? 'end' : 'start'}
            size={size}
            outline={8}
            stroke="var(--page)"
            text={before || after || ''}
          />
        )}
      </g>
    )
  })
}
