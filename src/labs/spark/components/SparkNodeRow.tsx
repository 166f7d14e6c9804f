import type { Address } from '../../../engine/kernel/role.ts'
import { areSeparatedByPartition } from '../../../engine/network/partition.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import type { SparkNodeState } from '../../../protocols/spark/state.ts'
import { truncateTextToWidth } from '../../../scene/graphics/fitText.ts'
import { type PixelRect, padRect, rectCenter } from '../../../scene/graphics/geometry.ts'
import styles from './lineage.module.css'

interface SparkNodeRowProps {
  frame: Frame<SparkNodeState>
  nodes: ReadonlyMap<Address, PixelRect>
  chosen: Address | undefined
}

/** Draws the driver and the executors, with a dashed line between neighbors that a network partition separates. */
export function SparkNodeRow({ frame, nodes, chosen }: SparkNodeRowProps) {
  return [...nodes].map(([node, rect], index, all) => {
    const { x, y } = rectCenter(rect)
    const next = all[index + 1]
    const isDown = frame.status(node) !== 'up'
    return (
      <g key={node}>
        {next && areSeparatedByPartition(frame.networkPartition, node, next[0]) && (
          <path
            className={styles.networkPartition}
            d={`M${(rect.x + rect.width + next[1].x) / 2} ${y - 22}v38`}
            data-cut
          />
        )}
        <g
          className={styles.node}
          data-node={node}
          data-down={isDown || undefined}
          data-active={frame.last?.node === node || undefined}
        >
          <title>{isDown ? `${node} (crashed)` : node}</title>
          {node === chosen && <rect className={styles.halo} {...padRect(rect, 3.5)} rx={rect.height / 2 + 3.5} />}
          <rect className={styles.nodeBody} {...rect} rx={rect.height / 2} />
          <text className={styles.nodeName} x={x} y={y + 4.5}>
            {truncateTextToWidth(String(node), rect.width - 2, 13)}
          </text>
        </g>
      </g>
    )
  })
}
