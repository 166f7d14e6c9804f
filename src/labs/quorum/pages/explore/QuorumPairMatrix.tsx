import { range } from 'd3-array'
import { memo, type PointerEvent, useRef } from 'react'
import type { WriteAndReadQuorumPair } from '../../../../experiments/quorum/quorumPair.ts'
import { describeQuorumPair, formatReplicaNamesByIndex } from '../../../../experiments/quorum/quorumPair.ts'
import { bitMaskToIndices, type QuorumOverlapMatrix } from '../../../../protocols/quorum/combinatorics.ts'
import { clamp } from '../../../../scene/graphics/geometry.ts'
import { useElementSize } from '../../../../ui/hooks/useElementSize.ts'
import { createGridKeyHandler, type GridCellPosition } from './gridNavigation.ts'
import styles from './QuorumPairMatrix.module.css'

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
  /** The pair of quorums in the selected cell, `at`. */
  pair: WriteAndReadQuorumPair
  sets: QuorumOverlapMatrix
  at: GridCellPosition
  onChoose(cell: GridCellPosition): void
}

/**
 * A matrix of every write quorum (rows) against every read quorum (columns). The pointer or the arrow keys select a
 * cell. For screen readers, the matrix is one control that describes the selected cell.
 */
export function QuorumPairMatrix({ n, pair, sets, at, onChoose }: QuorumPairMatrixProps) {
  const box = useRef<HTMLDivElement>(null)
  const width = useElementSize(box)?.width || 480
  const { writeSets, readSets } = sets
  // Dots are no wider than cells, so that the headers line up with their columns.
  const narrow = Math.floor((width - 12) / (n + readSets.length)) - GAP_px
  const bead = clamp(narrow, DOT_SIZE.least, DOT_SIZE.most)
  const head = n * bead + 8
  const availableCellWidth = (width - head - 4) / readSets.length - GAP_px
  const size = clamp(Math.floor(availableCellWidth), CELL.least, CELL.most)
  const point = (event: PointerEvent) => {
    const cell = event.target instanceof Element && event.target.closest<HTMLElement>('[data-cell]')
    if (!cell) return
    const [row = 0, column = 0] = (cell.dataset.cell ?? '').split(' ').map(Number)
    if (row !== at.row || column !== at.column) onChoose({ row, column })
  }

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
        aria-valuetext={`Write quorum ${formatReplicaNamesByIndex(pair.write)}; read quorum ${formatReplicaNamesByIndex(pair.read)}. ${describeQuorumPair(pair)}`}
        onKeyDown={createGridKeyHandler(at, writeSets.length, readSets.length, onChoose)}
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
            sets={sets}
            size={size}
            bead={bead}
            at={row === at.row ? at.column : undefined}
          />
        ))}
      </div>
    </div>
  )
}

interface MatrixRowProps {
  n: number
  row: number
  sets: QuorumOverlapMatrix
  size: number
  bead: number
  /** The column of the selected cell. Undefined if that cell is in another row. */
  at: number | undefined
}

const MatrixRow = memo(function MatrixRow({ n, row, sets, size, bead, at }: MatrixRowProps) {
  const [write = 0, held = 0] = [sets.writeSets[row], sets.held[row]]
  return (
    <>
      <div className={styles.rowHead} data-at={at !== undefined}>
        <MemberDots n={n} set={write} held={held} size={bead} />
      </div>
      {sets.readSets.map((read, column) => {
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
  /** Returns one path with a shape for each replica in the bit mask. */
  const pathOf = (mask: number, shape: (x: number, y: number) => string) =>
    range(n)
      .filter((i) => mask & (1 << i))
      .map((i) => (upright ? shape(size / 2, (i + 0.5) * size) : shape((i + 0.5) * size, size / 2)))
      .join('')
  return (
    <svg width={width} height={height} aria-hidden="true">
      <path className={styles.other} d={pathOf(~set, disc(r * 0.45))} />
      <path className={styles.member} d={pathOf(held, disc(r))} />
      <path className={styles.lost} d={pathOf(set & ~held, cross(r))} />
    </svg>
  )
}

const disc = (r: number) => (x: number, y: number) =>
  `M${x - r} ${y}a${r} ${r} 0 1 0 ${2 * r} 0a${r} ${r} 0 1 0 ${-2 * r} 0`

const cross = (r: number) => (x: number, y: number) =>
  `M${x - r} ${y - r}l${2 * r} ${2 * r}m0 ${-2 * r}l${-2 * r} ${2 * r}`
