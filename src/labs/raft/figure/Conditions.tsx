import { areRaftTimersFrozen } from '../../../protocols/raft/cluster.ts'
import { estimateTextWidth } from '../../../scene/fitText.ts'
import { formatSvgPoint } from '../../../scene/geometry.ts'
import { cutOf } from '../drawing/cut.ts'
import type { Plan } from '../drawing/plan.ts'
import type { Picture } from '../picture/picture.ts'
import styles from './figure.module.css'

const CUT_WIDTH = 112

/** Draws the annotations for the whole cluster: the network partition, the "timers frozen" label and the log legend. */
export function Conditions({ picture: { frame }, plan }: { picture: Picture; plan: Plan }) {
  const { lines, sides } = cutOf(frame.networkPartition, plan)
  const { width, height, x, isNarrow } = plan
  // If the rows are short, the partition label would touch their text, so it goes below the logs instead.
  const isNamed = !isNarrow && plan.rowHeight >= 68
  const held = areRaftTimersFrozen(frame)
  const free = width - x.logs - (held ? 120 : 0)
  const isCutBelow = lines.length > 0 && !isNamed && free >= CUT_WIDTH
  const room = free - (isCutBelow ? CUT_WIDTH : 0)
  const open = ['not known to be committed', 'uncommitted'].find((words) => 144 + estimateTextWidth(words, 13) < room)
  return (
    <>
      {lines.map((y) => (
        <g key={y} data-cut>
          <path className={styles.cut} d={`M0 ${y}${isNamed ? `H${x.heads - 6}m106 0` : ''}H${width}`} />
          {isNamed && (
            <text className={styles.failed} x={x.heads} y={y + 4.5}>
              ✕ partition
            </text>
          )}
        </g>
      ))}
      {sides.map((seat) => (
        <g
          key={formatSvgPoint(seat)}
          transform={`translate(${seat.x - seat.width / 2 - 2} ${seat.y - seat.radius * 0.7})`}
        >
          <rect
            className={styles.side}
            x={-4 - 4 * seat.side.length}
            y={-8}
            width={8 + 8 * seat.side.length}
            height={16}
            rx={8}
          />
          <text className={styles.failed} y={4.5} textAnchor="middle">
            {seat.side}
          </text>
        </g>
      ))}
      <g transform={`translate(${x.logs} ${height - 14})`}>
        {room > 100 && (
          <>
            <path className={styles.committed} d="M0 0h22" />
            <text x={28} y={4.5}>
              committed
            </text>
          </>
        )}
        {open && (
          <>
            <rect className={styles.open} x={116} y={-8} width={22} height={16} rx={4} />
            <text x={144} y={4.5}>
              {open}
            </text>
          </>
        )}
        {isCutBelow && (
          <g transform={`translate(${free} 0)`}>
            <path className={styles.cut} d="M-102 0h19" />
            <text className={styles.failed} y={4.5} textAnchor="end">
              partition
            </text>
          </g>
        )}
        {held && (
          <text className={styles.strong} x={width - x.logs} y={4.5} textAnchor="end">
            timers frozen
          </text>
        )}
      </g>
    </>
  )
}
