import { groups } from 'd3-array'
import { isNodeUp } from '../../../engine/kernel/world.ts'
import { sparkDriverOf } from '../../../protocols/spark/state.ts'
import { padRect } from '../../../scene/graphics/geometry.ts'
import { paintLine, paintShape, TONES } from '../../../scene/graphics/tones.ts'
import { SmallFigureText } from '../../../ui/marks/FigureText.tsx'
import { describeSparkNodeActivity, listCachedPartitions } from '../model/nodeText.ts'
import type { SparkScene } from '../scene.ts'

/** Draws the driver and the executors. */
export function SparkNodeRow({ frame, nodes, chosen, toggles }: SparkScene) {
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
    const isDown = !isNodeUp(frame, node)
    // Without their messages, the nodes are only context for the lineage graph.
    const isIdle = !toggles.messages || activity === 'idle'
    const isActive = toggles.messages && frame.last?.node === node
    const outline = isActive ? paintLine('strong', 1.75) : isIdle ? {} : paintLine('faint')
    return (
      <g key={node} cursor="pointer" data-node={node}>
        <title>{`${node}: ${activity}`}</title>
        {node === chosen && <rect {...padRect(rect, 3.5)} rx={11} {...paintLine('strong', 2)} />}
        <rect
          {...rect}
          rx={8}
          {...(isDown ? paintShape('failed') : { ...outline, fill: TONES[isIdle ? 'background' : 'faint'].tint })}
        />
        <SmallFigureText
          x={x + 10}
          y={y + 13.5}
          text={width > 280 && index > 0 ? `Executor ${node}` : node}
          width={width - 10}
          tone={isDown ? 'failed' : isIdle ? 'muted' : 'strong'}
          weight={isIdle ? 500 : 650}
          textDecoration={isDown ? 'line-through' : undefined}
        />
        {width > 190 && activity !== 'idle' && (
          <SmallFigureText
            x={x + width - 10}
            y={y + 13.5}
            text={activity}
            anchor="end"
            tone={isMarkedLost ? 'failed' : 'plain'}
            weight={400}
          />
        )}
        {height > 40 && cached.length > 0 && (
          <SmallFigureText
            x={x + 10}
            y={y + 32.5}
            text={width > 230 ? `caches ${cacheText}` : cacheText}
            width={width - 20}
            tone="key"
          />
        )}
      </g>
    )
  })
}
