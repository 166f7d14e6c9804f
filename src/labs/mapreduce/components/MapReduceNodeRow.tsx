import { padRect } from '../../../scene/graphics/geometry.ts'
import type { JobFigureAtStep } from '../layout/jobFrameLayout.ts'
import type { MapReduceNodeChip } from '../layout/nodeChips.ts'
import { nodeChipFontSize } from '../layout/nodeChips.ts'
import styles from './MapReduceNodeRow.module.css'
import { CenteredText } from './shapes.tsx'

/** Draws the client, the namenode, the master and the workers. Each worker is both a tasktracker and a datanode. */
export function MapReduceNodeRow({ chips, layout }: JobFigureAtStep) {
  return (
    <g>
      {chips.map((chip) => (
        <Chip key={chip.address} chip={chip} zoom={layout.zoom} />
      ))}
    </g>
  )
}

function Chip({ chip, zoom }: { chip: MapReduceNodeChip; zoom: number }) {
  const { address, label, x, y, width, height, status, slow, active, selected } = chip
  const box = { x: 0, y: 0, width, height }
  const round = Math.min(8 * zoom, height / 3)
  return (
    <g
      className={`${styles.chip} ${styles[status] ?? ''} ${active ? styles.active : ''} ${selected ? styles.selected : ''}`}
      data-node={address}
      data-standing={status}
      transform={`translate(${x} ${y})`}
    >
      <title>{slow === 1 ? address : `${address}, ${slow} times slower`}</title>
      <rect className={styles.frame} width={width} height={height} rx={round} />
      {selected && <rect className={styles.halo} {...padRect(box, 3.5 * zoom)} rx={round + 3 * zoom} />}
      {label !== undefined && (
        <CenteredText box={box} className={styles.chipLabel} fontSize={nodeChipFontSize(zoom)}>
          {label}
        </CenteredText>
      )}
      {slow !== 1 && label !== undefined && (
        <text className={styles.slow} x={width / 2} y={height + 15 * zoom} fontSize={13 * Math.max(1, zoom)}>
          {slow}× slower
        </text>
      )}
    </g>
  )
}
