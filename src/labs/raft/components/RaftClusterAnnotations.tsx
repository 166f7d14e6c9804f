import { hasLiveRaftNodeWithFrozenTimers } from '../../../protocols/raft/cluster.ts'
import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import { formatSvgPoint, ORIGIN_POINT, rectCenteredAt } from '../../../scene/graphics/geometry.ts'
import { layOutRaftPartition } from '../layout/partitionLayout.ts'
import type { RaftViewModelAndLayoutProps } from '../layout/raftLayout.ts'
import styles from './figure.module.css'

const PARTITION_LABEL_WIDTH = 112

/** Draws the annotations for the whole cluster: the network partition, the "timers frozen" label and the log legend. */
export function RaftClusterAnnotations({ model: { frame }, layout }: RaftViewModelAndLayoutProps) {
  const { lines, sides } = layOutRaftPartition(frame.networkPartition, layout)
  const { width, height, x, isNarrow } = layout
  // Whether the word "partition" is written on the partition line. If the rows are short, it would touch their text, so
  // it goes below the logs instead.
  const isNamed = !isNarrow && layout.rowHeight >= 68
  const areTimersFrozen = hasLiveRaftNodeWithFrozenTimers(frame)
  const free = width - x.logs - (areTimersFrozen ? 120 : 0)
  const isLabelBelow = lines.length > 0 && !isNamed && free >= PARTITION_LABEL_WIDTH
  const legendWidth = free - (isLabelBelow ? PARTITION_LABEL_WIDTH : 0)
  const uncommittedLabel = ['not known to be committed', 'uncommitted'].find(
    (text) => 144 + estimateTextWidth(text, 13) < legendWidth,
  )
  return (
    <>
      {lines.map((y) => (
        <g key={y} data-cut>
          <path className={styles.partition} d={`M0 ${y}${isNamed ? `H${x.heads - 6}m106 0` : ''}H${width}`} />
          {isNamed && (
            <text className={styles.failed} x={x.heads} y={y + 4.5}>
              ✕ partition
            </text>
          )}
        </g>
      ))}
      {sides.map((box) => (
        <g key={formatSvgPoint(box)} transform={`translate(${box.x - box.width / 2 - 2} ${box.y - box.radius * 0.7})`}>
          <rect
            className={styles.side}
            {...rectCenteredAt(ORIGIN_POINT, 8 + estimateTextWidth(box.side, 13), 16)}
            rx={8}
          />
          <text className={styles.failed} y={4.5} textAnchor="middle">
            {box.side}
          </text>
        </g>
      ))}
      <g transform={`translate(${x.logs} ${height - 14})`}>
        {legendWidth > 100 && (
          <>
            <path className={styles.committed} d="M0 0h22" />
            <text x={28} y={4.5}>
              committed
            </text>
          </>
        )}
        {uncommittedLabel && (
          <>
            <rect className={styles.open} x={116} y={-8} width={22} height={16} rx={4} />
            <text x={144} y={4.5}>
              {uncommittedLabel}
            </text>
          </>
        )}
        {isLabelBelow && (
          <g transform={`translate(${free} 0)`}>
            <path className={styles.partition} d="M-102 0h19" />
            <text className={styles.failed} y={4.5} textAnchor="end">
              partition
            </text>
          </g>
        )}
        {areTimersFrozen && (
          <text className={styles.strong} x={width - x.logs} y={4.5} textAnchor="end">
            timers frozen
          </text>
        )}
      </g>
    </>
  )
}
