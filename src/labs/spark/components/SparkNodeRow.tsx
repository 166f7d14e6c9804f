import { groups } from 'd3-array'
import type { Address } from '../../../engine/kernel/role.ts'
import { isNodeUp } from '../../../engine/kernel/world.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import type { SparkNodeState } from '../../../protocols/spark/state.ts'
import { sparkDriverOf } from '../../../protocols/spark/state.ts'

import { truncateTextToWidth } from '../../../scene/graphics/fitText.ts'
import { type PixelRect, padRect } from '../../../scene/graphics/geometry.ts'

import { describeSparkNodeActivity, listCachedPartitions } from '../model/nodeText.ts'
import styles from './lineage.module.css'

interface SparkNodeRowProps {
  frame: Frame<SparkNodeState>

  nodes: ReadonlyMap<Address, PixelRect>
  chosen: Address | undefined
  /** Without their messages, the nodes are only context for the lineage graph. */
  isDimmed: boolean
}

/** Draws the driver and the executors. */
export function SparkNodeRow({ frame, nodes, chosen, isDimmed }: SparkNodeRowProps) {
  return [...nodes].map(([node, rect], index) => {
    const { x, y, width, height } = rect
    const state = frame.state(node)
    const activity = describeSparkNodeActivity(frame, node)
    const isMarkedLost = sparkDriverOf(frame).executors[node]?.isAlive === false
    const cached = state?.role === 'executor' ? listCachedPartitions(frame, state) : []
    const cacheText = groups(cached, ({ rdd }) => rdd)
      .map(
        ([rdd, own]) =>
          `partition${own.length > 1 ? 's' : ''} ${own.map(({ partition }) => partition).join(', ')} of ${rdd}`,
      )
      .join('; ')

    return (
      <g
        key={node}
        className={styles.node}
        data-node={node}
        data-down={!isNodeUp(frame, node) || undefined}
        data-idle={isDimmed || activity === 'idle' || undefined}
        data-active={(!isDimmed && frame.last?.node === node) || undefined}
      >
        <title>{`${node}: ${activity}`}</title>
        {node === chosen && <rect className={styles.halo} {...padRect(rect, 3.5)} rx={11} />}
        <rect className={styles.nodeBody} {...rect} rx={8} />
        <text className={styles.nodeName} x={x + 10} y={y + 18}>
          {truncateTextToWidth(width > 280 && index > 0 ? `Executor ${node}` : String(node), width - 10, 13)}
        </text>
        {width > 190 && activity !== 'idle' && (
          <text x={x + width - 10} y={y + 18} textAnchor="end" className={isMarkedLost ? styles.markedLost : undefined}>
            {activity}
          </text>
        )}
        {height > 40 && cached.length > 0 && (
          <text className={styles.tag} x={x + 10} y={y + 37}>
            {truncateTextToWidth(width > 230 ? `caches ${cacheText}` : cacheText, width - 20, 13)}
          </text>
        )}
      </g>
    )
  })
}
