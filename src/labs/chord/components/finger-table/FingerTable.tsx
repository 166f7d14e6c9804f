import type { CSSProperties, KeyboardEvent, ReactNode } from 'react'
import { isNodeUp } from '../../../../engine/kernel/world.ts'
import { NodeChip } from '../../../../ui/narration/NodeChip.tsx'
import { useNotation } from '../../../../ui/narration/useNotation.ts'
import type { DisplayedFingerRow, FingerTableColumnName, FingerTableLayout } from '../../layout/fingerTableLayout.ts'
import type { FingerIndexRange } from '../../model/fingerRows.ts'
import {
  formatFingerNumberRange,
  formatFingerStartFormula,
  getFirstFingerNumber,
  isFingerChanged,
} from '../../model/fingerRows.ts'
import { describeFingerPosition } from '../../model/fingerSearch.ts'
import type { FingerTableWithHighlight } from '../../model/fingerTable.ts'
import { fingerRangesOverlap } from '../../model/fingerTable.ts'
import type { ChordFrame } from '../../typedRun.ts'
import styles from './FingerTable.module.css'

/** A row that is shorter than this many pixels shows a node as a plain number, because a node chip would not fit. */
const MIN_CHIP_ROW_HEIGHT = 28

/** The whole finger table of a node, first finger on top, as on CS162 slide 29. */
export function FingerTable({
  view: { table, highlight },
  select,
  layout: { shape, lines, columns, hasSums, rowHeight },
  frame,
}: {
  view: FingerTableWithHighlight
  select(range: FingerIndexRange | undefined): void
  layout: FingerTableLayout
  frame: ChordFrame
}) {
  const { owner, rows, soughtKey } = table
  const { formatNode } = useNotation()
  const bits = rows.length
  const firstFinger = getFirstFingerNumber(frame)
  const isHighlighted = (line: DisplayedFingerRow) => highlight !== undefined && fingerRangesOverlap(line, highlight)
  const selectByKey = (event: KeyboardEvent) => {
    if (event.key !== 'ArrowDown' && event.key !== 'ArrowUp') return
    event.preventDefault()
    const next =
      event.key === 'ArrowDown'
        ? lines.findLastIndex(isHighlighted) + 1
        : Math.max(0, lines.findIndex(isHighlighted)) - 1
    select(lines.at(next % lines.length))
  }
  const headings: Record<FingerTableColumnName, ReactNode> = {
    index: shape === 'rows' ? 'Finger i' : 'i',
    start: hasSums ? (
      <>
        Start: ({owner} + 2<sup>{firstFinger === 0 ? 'i' : 'i−1'}</sup>) mod {2 ** bits}
      </>
    ) : (
      'Start'
    ),
    interval: 'Interval',
    jump: 'Offset',
    node: 'Node',
    result: 'Position',
  }
  const cell = (name: FingerTableColumnName, line: DisplayedFingerRow): ReactNode => {
    if (name === 'interval') return `[${line.start}, ${line.end})`
    if (name === 'jump')
      return (
        <span style={{ '--share': 2 ** (line.first + 1 - bits), '--digits': `${2 ** bits}`.length } as CSSProperties}>
          {2 ** line.first}
        </span>
      )
    if (name === 'result')
      return soughtKey !== undefined && describeFingerPosition(line.after, line.result, owner, soughtKey)
    // A column of the strip is too narrow for words.
    if (name === 'node' && line.after === undefined) return shape === 'rows' ? 'not yet' : '–'
    if (name === 'node')
      return <Entry line={line} frame={frame} isChip={rowHeight >= MIN_CHIP_ROW_HEIGHT} isLit={isHighlighted(line)} />
    // A search compares only the nodes, so the calculation of the starts would distract from it.
    return hasSums && soughtKey === undefined
      ? `${formatFingerStartFormula(owner, line.first, bits)} = ${line.start}`
      : line.start
  }
  return (
    <table
      className={`${styles.table} ${styles[shape]} ${highlight ? styles[highlight.tone] : ''}`}
      style={{ '--row-height': rowHeight } as CSSProperties}
      aria-label={`Finger table of node ${formatNode(owner)}. Use the up and down arrow keys to highlight a finger on the ring.`}
      // biome-ignore lint/a11y/noNoninteractiveTabindex: the table is one tab stop, in which the arrow keys select a row
      tabIndex={0}
      onKeyDown={selectByKey}
      onBlur={() => select(undefined)}
      onPointerLeave={({ pointerType }) => pointerType !== 'touch' && select(undefined)}
      data-fingers={owner}
      data-key-object
    >
      <thead>
        <tr>
          {columns.map(({ name, width }, i) => (
            <th
              key={name}
              scope="col"
              className={styles[name]}
              style={shape === 'rows' && i < columns.length - 1 ? { width } : undefined}
            >
              {headings[name]}
            </th>
          ))}
        </tr>
      </thead>
      {/* A long table folds equal fingers into one row, and which fingers are equal depends on the node. */}
      <tbody data-arrangement={lines.length < bits ? lines.map(({ first }) => first).join() : undefined}>
        {lines.map((line) => (
          <tr
            key={line.first}
            aria-current={isHighlighted(line) || undefined}
            onPointerMove={() => (highlight?.first !== line.first || highlight.last !== line.last) && select(line)}
            onPointerDown={() => select(line)}
            data-finger-row={line.first}
          >
            <th scope="row" className={styles.index}>
              {formatFingerNumberRange(line, firstFinger)}
            </th>
            {columns.slice(1).map(({ name }) => (
              <td
                key={name}
                className={styles[name]}
                data-field={name}
                data-tried={name === 'result' ? line.result : undefined}
              >
                {cell(name, line)}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  )
}

interface EntryProps {
  line: DisplayedFingerRow
  frame: ChordFrame
  isChip: boolean
  isLit: boolean
}

function Entry({ line, frame, isChip, isLit }: EntryProps) {
  const { before, after } = line
  const { formatNode } = useNotation()
  const isDown = after !== undefined && !isNodeUp(frame, after)
  return (
    <>
      {isFingerChanged(line) && before !== undefined && (
        <span className={styles.before}>
          <s>{formatNode(before)}</s> <span aria-hidden="true">→</span>
          <span className="visually-hidden">changes to</span>{' '}
        </span>
      )}
      {line.isStale && (
        <span className={styles.stale} role="img" aria-label="stale" title="This finger is stale">
          *
        </span>
      )}
      {after !== undefined && (
        <b
          className={isChip ? styles.chip : isDown ? styles.down : undefined}
          title={isDown ? `Node ${formatNode(after)} is down` : undefined}
        >
          {isChip ? <NodeChip address={after} tone={isDown ? 'down' : isLit ? 'plain' : 'faint'} /> : formatNode(after)}
        </b>
      )}
    </>
  )
}
