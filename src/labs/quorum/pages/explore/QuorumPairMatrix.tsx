import { type KeyboardEvent, memo, type PointerEvent, useRef } from 'react'
import { bitMaskToIndices, type QuorumOverlapMatrix } from '../../../../protocols/quorum/combinatorics.ts'
import { useElementSize } from '../../../../ui/hooks/useElementSize.ts'
import { type GridCellPosition, gridCellAfterKeyPress } from './gridNavigation.ts'
import styles from './QuorumPairMatrix.module.css'
import { describeQuorumPair, formatReplicaIndices, quorumPairFromBitmasks } from './quorumPair.ts'

/** The size of a cell, in pixels. */
const CELL = { most: 30, least: 7 } as const
/** The size of the dot for one replica in a row or column header. */
const DOT_SIZE = { most: 10, least: 4 } as const
/** The gap between cells. It must match QuorumPairMatrix.module.css. */
const GAP_px = 1
/** Cells of at least this size show a symbol or number in addition to their color. */
const MIN_CELL_SIZE_FOR_TEXT = 15

interface QuorumPairMatrixProps {
  n: number
  lost: number
  sets: QuorumOverlapMatrix
  at: GridCellPosition
  onChoose(cell: GridCellPosition): void
}

/**
 * A matrix of every write quorum (rows) against every read quorum (columns). The pointer or the arrow keys select a
 * cell. For screen readers, the matrix is one control that describes the selected cell.
 */
export function QuorumPairMatrix({ n, lost, sets, at, onChoose }: QuorumPairMatrixProps) {
  const box = useRef<HTMLDivElement>(null)
  const width = useElementSize(box)?.width || 480
  const { writeSets, held, readSets } = sets
  // Dots are no wider than cells, so that the headers line up with their columns.
  const narrow = Math.floor((width - 12) / (n + readSets.length)) - GAP_px
  const bead = Math.max(DOT_SIZE.least, Math.min(DOT_SIZE.most, narrow))
  const head = n * bead + 8
  const availableCellWidth = (width - head - 4) / readSets.length - GAP_px
  const size = Math.max(CELL.least, Math.min(CELL.most, Math.floor(availableCellWidth)))

  const press = (event: KeyboardEvent) => {
    if (event.altKey || event.metaKey) return
    const to = gridCellAfterKeyPress(event, at, writeSets.length, readSets.length)
    if (to === undefined) return
    event.preventDefault()
    event.stopPropagation()
    onChoose(to)
  }
  const point = (event: PointerEvent) => {
    const cell = event.target instanceof Element && event.target.closest<HTMLElement>('[data-cell]')
    if (!cell) return
    const [row = 0, column = 0] = (cell.dataset.cell ?? '').split(' ').map(Number)
    if (row !== at.row || column !== at.column) onChoose({ row, column })
  }
  const chosen = quorumPairFromBitmasks(writeSets[at.row] ?? 0, readSets[at.column] ?? 0, lost)
  return (
    <div ref={box} className={styles.box}>
      <div
        className={styles.grid}
        style={{ gridTemplateColumns: `${head}px repeat(${readSets.length}, ${size}px)` }}
        role="slider"
        tabIndex={0}
        aria-label="All pairs of a write quorum and a read quorum"
        aria-valuemin={1}
        aria-valuemax={writeSets.length * readSets.length}
        aria-valuenow={at.row * readSets.length + at.column + 1}
        aria-valuetext={`Write quorum ${formatReplicaIndices(chosen.write)}; read quorum ${formatReplicaIndices(chosen.read)}. ${describeQuorumPair(chosen)}`}
        onKeyDown={press}
        onPointerOver={point}
        onPointerDown={point}
      >
        <div style={{ height: head }} />
        {readSets.map((read, column) => (
          <div key={read} className={styles.column} data-at={column === at.column}>
            <MemberDots n={n} set={read} held={read} size={bead} upright />
          </div>
        ))}
        {writeSets.map((write, row) => (
          <MatrixRow
            key={write}
            n={n}
            row={row}
            write={write}
            held={held[row] ?? write}
            readSets={readSets}
            size={size}
            bead={bead}
            at={row === at.row ? at.column : undefined}
          />
        ))}
      </div>
    </div>
  )
}

const MatrixRow = memo(function MatrixRow({
  n,
  row,
  write,
  held,
  readSets,
  size,
  bead,
  at,
}: {
  n: number
  row: number
  write: number
  held: number
  readSets: readonly number[]
  size: number
  bead: number
  /** The column of the selected cell. Undefined if that cell is in another row. */
  at: number | undefined
}) {
  return (
    <>
      <div className={styles.rowHead} data-at={at !== undefined}>
        <MemberDots n={n} set={write} held={held} size={bead} />
      </div>
      {readSets.map((read, column) => {
        const overlapCount = bitMaskToIndices(held & read).length
        return (
          <div
            key={read}
            className={`${styles.cell} ${overlapCount === 0 ? styles.stale : styles.fresh}`}
            style={{ height: size }}
            data-cell={`${row} ${column}`}
            data-stale={overlapCount === 0}
            data-at={column === at}
          >
            {size >= MIN_CELL_SIZE_FOR_TEXT && (overlapCount === 0 ? '✕' : overlapCount)}
          </div>
        )
      })}
    </>
  )
})

interface MemberDotsProps {
  n: number
  set: number
  held: number
  size: number
  upright?: boolean
}

/** Draws a quorum as one dot per replica. Filled dots are members, and crosses are members that lost their data. */
function MemberDots({ n, set, held, size, upright = false }: MemberDotsProps) {
  const [width, height] = upright ? [size, n * size] : [n * size, size]
  const r = size * 0.36
  const positions = Array.from({ length: n }, (_, i) => {
    const offset = (i + 0.5) * size
    return upright ? { x: size / 2, y: offset, bit: 1 << i } : { x: offset, y: size / 2, bit: 1 << i }
  })
  const shapes = (of: (bit: number) => boolean, shape: (x: number, y: number) => string) =>
    positions.map(({ x, y, bit }) => (of(bit) ? shape(x, y) : '')).join('')
  return (
    <svg width={width} height={height} aria-hidden="true">
      <path className={styles.other} d={shapes((bit) => (set & bit) === 0, disc(r * 0.45))} />
      <path className={styles.member} d={shapes((bit) => (held & bit) !== 0, disc(r))} />
      <path className={styles.lost} d={shapes((bit) => (set & ~held & bit) !== 0, cross(r))} />
    </svg>
  )
}

const disc = (r: number) => (x: number, y: number) =>
  `M${x - r} ${y}a${r} ${r} 0 1 0 ${2 * r} 0a${r} ${r} 0 1 0 ${-2 * r} 0`

const cross = (r: number) => (x: number, y: number) =>
  `M${x - r} ${y - r}l${2 * r} ${2 * r}m0 ${-2 * r}l${-2 * r} ${2 * r}`
