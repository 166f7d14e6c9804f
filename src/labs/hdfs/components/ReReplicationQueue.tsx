import { range } from 'd3-array'
import type { HdfsFigureAtStep } from '../layout/hdfsFrameLayout.ts'
import styles from './figure.module.css'
import { HdfsBlockIcon } from './HdfsBlockIcon.tsx'

/** Draws the under-replicated blocks in the order in which they will be copied. An empty queue is not drawn. */
export function ReReplicationQueue({ drawing }: { drawing: HdfsFigureAtStep }) {
  const { layout, block, viewModel } = drawing
  const { fontSizes, zoom, isShort, queue: box } = layout
  const count = viewModel.lacking.length
  if (count === 0) return <g data-queue={count} />
  const rowHeight = isShort ? fontSizes.text + 6 * zoom : 31 * zoom
  const top = box.y + fontSizes.text + (isShort ? 9 : 22) * zoom
  const maxRows = Math.max(1, Math.floor((box.y + box.height - top - (isShort ? 0 : 4 * zoom)) / rowHeight))
  const rows = viewModel.lacking.slice(0, maxRows)
  const isNarrow = box.width < 230 * zoom
  const inset = (isNarrow ? 10 : 15) * zoom
  const [x, end] = [box.x + inset, box.x + box.width - inset]
  const hasReplicaIcons = box.width > 268 * zoom
  const isLong = rows.some((lack) => lack.block.length > 5)
  const sheetWidth = ((isNarrow ? 42 : 54) + (isLong ? 6 : 0)) * zoom
  const left = x + sheetWidth + 9 * zoom
  return (
    <g data-queue={count}>
      <path className={styles.hairline} d={`M${box.x} ${box.y + 1}v${box.height - 2}`} />
      <text x={x} y={box.y + fontSizes.text + (isShort ? 4 : 10) * zoom} fontSize={fontSizes.text}>
        <tspan className={styles.strong}>
          {box.width > 220 * zoom ? 'Re-replication queue' : 'Re-replication'}
          {count > maxRows && ` (${count})`}
        </tspan>
      </text>
      {rows.map((lack, row) => {
        const y = top + row * rowHeight
        const middle = y + rowHeight / 2
        const chosen = lack.block === block
        const iconCount = Math.min(4, lack.wanted)
        const textAttributes = { y: middle, dy: '0.35em', fontSize: fontSizes.text }
        const sheet = {
          x,
          y: y + (isShort ? 1 : 2) * zoom,
          width: sheetWidth,
          height: rowHeight - (isShort ? 3 : 5) * zoom,
        }
        return (
          <g key={lack.block} data-node={lack.block} data-lacking={lack.block}>
            <rect
              className={chosen ? styles.row : styles.target}
              x={box.x + 6 * zoom}
              y={y - 1}
              width={box.width - 12 * zoom}
              height={rowHeight}
              rx={6 * zoom}
            />
            <HdfsBlockIcon
              box={sheet}
              look={chosen ? 'chosen' : 'plain'}
              label={lack.block}
              size={Math.max(13, 14 * zoom)}
            />
            {hasReplicaIcons &&
              range(iconCount).map((i) => (
                <HdfsBlockIcon
                  key={i}
                  box={{ x: left + i * 18 * zoom, y: middle - 8 * zoom, width: 14 * zoom, height: 16 * zoom }}
                  look={i < lack.live ? 'chosen' : 'missing'}
                />
              ))}
            <text
              className={chosen ? styles.strong : styles.ink}
              x={hasReplicaIcons ? left + (18 * iconCount + 5) * zoom : left}
              {...textAttributes}
            >
              {`${lack.live} of ${lack.wanted}`}
            </text>
            <text
              className={`${styles.end} ${lack.copy === null ? styles.plain : styles.order}`}
              x={end}
              {...textAttributes}
            >
              {lack.copy === null ? 'waiting' : `${lack.copy.from} → ${lack.copy.to}`}
            </text>
          </g>
        )
      })}
    </g>
  )
}
