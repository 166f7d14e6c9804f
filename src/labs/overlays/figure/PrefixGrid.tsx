import { formatIdDigits, getDigitBase } from '../../../protocols/overlays/prefix/digits.ts'
import type { PixelRect } from '../../../scene/geometry.ts'
import { LINE } from '../drawing/plan.ts'
import { centreOf } from '../drawing/torus.ts'
import type { GridRow } from '../picture/grid.ts'
import { gridOf } from '../picture/grid.ts'
import type { Picture } from '../picture/picture.ts'
import styles from './figure.module.css'
import { firstFitting, Words } from './Words.tsx'

const NAMES = 60

/**
 * Draws the focused node's routing table. If not all rows fit, the visible rows include the row that was used or
 * changed.
 */
export function PrefixGrid({ picture, box: { x, y, width, height } }: { picture: Picture; box: PixelRect }) {
  const { rules, focusedNode } = picture
  const { rows, more } = gridOf(picture)
  const top = y + 2 * LINE + 4
  const room = y + height - top - 4
  const most = Math.max(1, Math.floor(room / 22) - 1)
  const first = Math.max(
    0,
    rows.findIndex(({ cells }) => cells.some(({ look }) => look === 'used' || look === 'changed')) - most + 1,
  )
  const shown = rows.slice(first, first + most)
  const pitch = Math.min(38, room / (shown.length + 1))
  const base = getDigitBase(rules)
  const name = `Table of node ${focusedNode}`
  const part = shown.length < rows.length ? `, ${shown.length} of ${rows.length} rows` : ''
  return (
    <g data-table-of={focusedNode}>
      <Words x={x} y={y + 10} tone="strong">
        {firstFitting(
          width,
          `Routing table of node ${focusedNode} = ${formatIdDigits(focusedNode, rules)}${part}`,
          `${name} = ${formatIdDigits(focusedNode, rules)}${part}`,
          name + part,
        )}
      </Words>
      <Words x={x} y={top - 10} tone="faint">
        digit
      </Words>
      {Array.from({ length: base }, (_, digit) => (
        <Words
          key={digit}
          x={x + NAMES + ((digit + 0.5) * (width - NAMES)) / base}
          y={top - 10}
          anchor="middle"
          tone="faint"
        >
          {digit.toString(base).toUpperCase()}
        </Words>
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

function Row({ row: { id, label, cells, isUsed }, box, columns }: { row: GridRow; box: PixelRect; columns: number }) {
  const pitch = (box.width - NAMES) / columns
  const { y } = centreOf(box)
  return (
    <g data-grid-row={id}>
      <Words x={box.x} y={y} tone={isUsed ? 'ofMessage' : 'faint'}>
        {label}
      </Words>
      {cells.length === 0 && (
        <Words x={box.x + NAMES + 8} y={y} tone="faint">
          none
        </Words>
      )}
      {cells.map(({ labels, look, isDead }, i) => {
        const cell = { ...box, x: box.x + NAMES + i * pitch + 1.5, width: Math.max(1, pitch - 3) }
        return (
          <g key={i} data-look={look}>
            <rect
              className={look === 'plain' ? (isUsed ? styles.usedRow : styles.band) : styles[look]}
              {...cell}
              rx={4}
            />
            <Words
              {...centreOf(cell)}
              anchor="middle"
              tone={isDead ? 'failed' : look === 'used' ? 'ofMessage' : look === 'itself' ? 'faint' : 'plain'}
            >
              {firstFitting(
                cell.width - 2,
                ...labels.map((one) => (isDead ? `✕ ${one}` : one)),
                isDead ? '✕' : (labels.at(-1) ?? ''),
              )}
            </Words>
          </g>
        )
      })}
    </g>
  )
}
