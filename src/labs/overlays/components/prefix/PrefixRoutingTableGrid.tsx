import { range } from 'd3-array'
import { formatIdDigits, getRadixOfIdDigits } from '../../../../protocols/overlays/prefix/digits.ts'
import { firstTextThatFits } from '../../../../scene/graphics/firstTextThatFits.ts'
import { type PixelRect, rectCenter } from '../../../../scene/graphics/geometry.ts'
import { paintLine, paintShape, TONES } from '../../../../scene/graphics/tones.ts'
import { SmallFigureText } from '../../../../ui/marks/FigureText.tsx'
import { DHT_FIGURE_LINE_HEIGHT } from '../../layout/overlayLayout.ts'
import type { OverlayViewModel } from '../../model/overlayViewModel.ts'
import type { PrefixRoutingTableRow } from '../../model/prefixTable.ts'
import { buildPrefixRoutingTableModel } from '../../model/prefixTable.ts'
import { OVERLAY_PAINTS } from '../overlayMarks.tsx'

const LABEL_WIDTH = 60
const CELL_PAINTS = { itself: paintLine('background'), used: paintShape('message', 2), changed: OVERLAY_PAINTS.changed }

interface PrefixRoutingTableGridProps {
  picture: OverlayViewModel
  box: PixelRect
}

/**
 * Draws the focused node's routing table. If not all rows fit, the visible rows include the row that was used or
 * changed.
 */
export function PrefixRoutingTableGrid({ picture, box: { x, y, width, height } }: PrefixRoutingTableGridProps) {
  const { rules, focusedNode } = picture
  const { rows, more } = buildPrefixRoutingTableModel(picture)
  const top = y + 2 * DHT_FIGURE_LINE_HEIGHT + 4
  const availableHeight = y + height - top - 4
  const maxRows = Math.max(1, Math.floor(availableHeight / 22) - 1)
  const first = Math.max(
    0,
    rows.findIndex(({ cells }) => cells.some(({ look }) => look === 'used' || look === 'changed')) - maxRows + 1,
  )
  const shown = rows.slice(first, first + maxRows)
  const pitch = Math.min(38, availableHeight / (shown.length + 1))
  const base = getRadixOfIdDigits(rules)
  const name = `Table of node ${focusedNode}`
  const part = shown.length < rows.length ? `, ${shown.length} of ${rows.length} rows` : ''
  const digits = formatIdDigits(focusedNode, rules) + part
  return (
    <g data-table-of={focusedNode}>
      <SmallFigureText
        x={x}
        y={y + 10}
        tone="strong"
        text={
          firstTextThatFits([`Routing table of node ${focusedNode} = ${digits}`, `${name} = ${digits}`], width, 13) ??
          name + part
        }
      />
      <SmallFigureText x={x} y={top - 10} tone="muted" text="digit" />
      {range(base).map((digit) => (
        <SmallFigureText
          key={digit}
          x={x + LABEL_WIDTH + ((digit + 0.5) * (width - LABEL_WIDTH)) / base}
          y={top - 10}
          anchor="middle"
          tone="muted"
          text={digit.toString(base).toUpperCase()}
        />
      ))}
      {shown.map((row, i) => (
        <Row key={row.id} row={row} box={{ x, y: top + i * pitch, width, height: pitch - 3 }} columns={base} />
      ))}
      <Row
        row={more}
        box={{ x, y: top + shown.length * pitch + 6, width, height: pitch - 3 }}
        columns={Math.max(3, more.cells.length)}
      />
    </g>
  )
}

interface RowProps {
  row: PrefixRoutingTableRow
  box: PixelRect
  columns: number
}

function Row({ row: { id, label, cells, isUsed }, box, columns }: RowProps) {
  const pitch = (box.width - LABEL_WIDTH) / columns
  const { y } = rectCenter(box)
  return (
    <g data-grid-row={id}>
      <SmallFigureText x={box.x} y={y} tone={isUsed ? 'message' : 'muted'} text={label} />
      {cells.length === 0 && <SmallFigureText x={box.x + LABEL_WIDTH + 8} y={y} tone="muted" text="none" />}
      {cells.map(({ labels, look, isDead }, i) => {
        const cell = { ...box, x: box.x + LABEL_WIDTH + i * pitch + 1.5, width: Math.max(1, pitch - 3) }
        return (
          <g key={i} data-look={look}>
            <rect
              {...(look === 'plain' ? { fill: isUsed ? TONES.message.tint : 'var(--sunken)' } : CELL_PAINTS[look])}
              {...cell}
              rx={4}
            />
            <SmallFigureText
              {...rectCenter(cell)}
              anchor="middle"
              tone={isDead ? 'failed' : look === 'used' ? 'message' : look === 'itself' ? 'muted' : 'plain'}
              text={
                firstTextThatFits(
                  labels.map((label) => (isDead ? `✕ ${label}` : label)),
                  cell.width - 2,
                  13,
                ) ?? (isDead ? '✕' : labels.slice(-1))
              }
            />
          </g>
        )
      })}
    </g>
  )
}
