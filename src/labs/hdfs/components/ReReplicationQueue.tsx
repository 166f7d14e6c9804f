import type { UnderReplicatedBlock } from '../../../protocols/hdfs/state.ts'
import type { HdfsFigureAtStep } from '../layout/hdfsFrameLayout.ts'
import styles from './figure.module.css'
import { HdfsBlockIcon } from './HdfsBlockIcon.tsx'

/** Draws the under-replicated blocks in the order in which they will be copied. */
export function ReReplicationQueue({ drawing }: { drawing: HdfsFigureAtStep }) {
  const { layout, queue, block, viewModel } = drawing
  const { fontSizes, zoom } = layout
  const box = layout.queue
  const inset = (box.width < 230 * zoom ? 10 : 15) * zoom
  const isEmpty = viewModel.lacking.length === 0
  const [x, end] = [box.x + inset, box.x + box.width - inset]
  const hasCopies = box.width > 268 * zoom
  const isLong = queue.rows.some(({ lack }) => lack.block.length > 5)
  const sheetWidth = ((box.width < 230 * zoom ? 42 : 54) + (isLong ? 6 : 0)) * zoom
  const left = x + sheetWidth + 9 * zoom
  return (
    <g data-queue={viewModel.lacking.length}>
      <text x={x} y={box.y + fontSizes.text + (layout.isShort ? 4 : 10) * zoom} fontSize={fontSizes.text}>
        <tspan className={styles.strong}>
          {box.width > 220 * zoom ? 'Re-replication queue' : 'Re-replication'}
          {viewModel.lacking.length > queue.rows.length && ` (${viewModel.lacking.length})`}
        </tspan>
        {isEmpty && (
          <tspan className={styles.plain} x={x} dy="1.3em">
            empty
          </tspan>
        )}
      </text>
      {queue.rows.map(({ lack, y }) => {
        const middle = y + queue.rowHeight / 2
        const chosen = lack.block === block
        const sheet = {
          x,
          y: y + (layout.isShort ? 1 : 2) * zoom,
          width: sheetWidth,
          height: queue.rowHeight - (layout.isShort ? 3 : 5) * zoom,
        }
        return (
          <g key={lack.block} data-node={lack.block} data-lacking={lack.block}>
            <rect
              className={chosen ? styles.row : styles.target}
              x={box.x + 6 * zoom}
              y={y - 1}
              width={box.width - 12 * zoom}
              height={queue.rowHeight}
              rx={6 * zoom}
            />
            <HdfsBlockIcon
              box={sheet}
              look={chosen ? 'chosen' : 'plain'}
              label={lack.block}
              size={Math.max(13, 14 * zoom)}
            />
            {hasCopies && <ReplicaIcons lack={lack} x={left} y={middle} zoom={zoom} />}
            <text
              className={chosen ? styles.strong : styles.ink}
              x={hasCopies ? left + (18 * Math.min(4, lack.wanted) + 5) * zoom : left}
              y={middle}
              dy="0.35em"
              fontSize={fontSizes.text}
            >
              {`${lack.live} of ${lack.wanted}`}
            </text>
            <text
              className={`${styles.end} ${lack.copy === null ? styles.plain : styles.order}`}
              x={end}
              y={middle}
              dy="0.35em"
              fontSize={fontSizes.text}
            >
              {lack.copy === null ? 'waiting' : `${lack.copy.from} → ${lack.copy.to}`}
            </text>
          </g>
        )
      })}
    </g>
  )
}

/** Draws a small icon for each live replica and for each missing replica. */
function ReplicaIcons({ lack, x, y, zoom }: { lack: UnderReplicatedBlock; x: number; y: number; zoom: number }) {
  return Array.from({ length: Math.min(4, lack.wanted) }, (_, i) => (
    <HdfsBlockIcon
      key={i}
      box={{ x: x + i * 18 * zoom, y: y - 8 * zoom, width: 14 * zoom, height: 16 * zoom }}
      look={i < lack.live ? 'chosen' : 'missing'}
    />
  ))
}
