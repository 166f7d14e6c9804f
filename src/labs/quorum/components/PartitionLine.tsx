import type { PartitionLineShape } from '../layout/partitionLines.ts'
import styles from './PartitionLine.module.css'

/** Draws the zigzag line of a network partition, with the labels of its two sides. */
export function QuorumPartitionLine({ cut, size, zoom }: { cut: PartitionLineShape; size: number; zoom: number }) {
  const { x, y } = cut.labelAt
  return (
    <g data-cut={`${cut.left}, ${cut.right}`}>
      <path className={styles.line} d={cut.path} strokeWidth={2 * zoom} />
      {[cut.left, cut.right].map((name, i) => (
        <text
          key={name}
          className={`${styles.side} ${i === 0 ? styles.before : ''}`}
          x={x + (i === 0 ? -14 : 14) * zoom}
          y={y}
          fontSize={size}
          dy="0.34em"
        >
          {name}
        </text>
      ))}
    </g>
  )
}
