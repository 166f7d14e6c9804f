import { mean } from 'd3-array'
import { useMemo } from 'react'
import { createArray } from '../../../engine/text/collections.ts'
import { BUSY_WRITER_BLOCKS, simulateBusyWriter } from '../../../page-models/hdfs/busyWriter.ts'
import { rowOfRect } from '../../../scene/graphics/evenDivision.ts'
import { padRect } from '../../../scene/graphics/geometry.ts'
import type { ElementSize } from '../../../ui/hooks/useElementSize.ts'
import { STAGE_PHONE_BREAKPOINT_px } from '../../../ui/stage/fitFigureIntoStage.ts'
import styles from '../components/figure.module.css'
import { layOutRackRow, RackOverview } from './RackOverview.tsx'

const TITLES = ['Two replicas in the writer’s rack', 'HDFS: two replicas in another rack']
const TITLE_HEIGHT = 24
const MIN_WIDTH_FOR_WORDS = 960

/** Shows how full one writer makes each rack. The second row, for the rule of HDFS, is optional. */
export function RackUsageChart({ size, hasHdfsRule }: { size: ElementSize; hasHdfsRule: boolean }) {
  const runs = useMemo(() => (hasHdfsRule ? [true, false] : [true]).map(simulateBusyWriter), [hasHdfsRule])
  const isNarrow = size.width < STAGE_PHONE_BREAKPOINT_px
  const area = { ...padRect({ x: 0, y: 0, ...size }, isNarrow ? -8 : -32), y: 6, height: size.height - 14 }
  return runs.map((datanodes, i) => {
    const row = rowOfRect(area, runs.length, 8, i)
    const disks = datanodes.map(({ blocks, ...datanode }) => ({
      ...datanode,
      usage: blocks.length / BUSY_WRITER_BLOCKS,
      slots: createArray(BUSY_WRITER_BLOCKS, (slot) => ({
        id: `${size.width < MIN_WIDTH_FOR_WORDS ? '' : 'blk_'}${blocks[slot]}`,
        // The first block is dark, so that its three replicas can be followed.
        look: ([undefined, 'chosen', 'plain'] as const)[Math.min(2, blocks[slot] ?? 0)],
      })),
    }))
    const racks = layOutRackRow(disks, { ...row, y: row.y + TITLE_HEIGHT, height: row.height - TITLE_HEIGHT })
    return (
      <g key={i} className={styles.figure} fontSize={isNarrow ? 13 : 16} data-diagram="rackUsage" data-key-object>
        <text className={styles.strong} x={row.x} y={row.y + 16}>
          {TITLES[i]}
        </text>
        <RackOverview racks={racks} hasNames={false} />
        {racks.map(({ name, box, cards }) => {
          const percent = Math.round(mean(cards, ({ usage }) => 100 * usage) ?? 0)
          return (
            <text
              key={name}
              className={percent > 50 ? styles.failure : styles.strong}
              x={box.x + box.width / 2}
              y={box.y + box.height - 7}
              textAnchor="middle"
            >
              Rack {name}: {percent}% full
            </text>
          )
        })}
      </g>
    )
  })
}
