import { sum, ticks } from 'd3-array'
import { firstTextThatFits } from '../../../scene/graphics/firstTextThatFits.ts'
import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import { DiagramText } from '../../../ui/diagram/DiagramBox.tsx'
import type { TimeChartBar } from '../../../ui/diagram/TimeChart.tsx'
import type { ElementSize } from '../../../ui/hooks/useElementSize.ts'
import { STAGE_PHONE_BREAKPOINT_px } from '../../../ui/stage/fitFigureIntoStage.ts'
import type { MapReduceRun } from '../../mapreduce/typedRun.ts'
import {
  type BlockRepairHistory,
  buildRepairHistory,
  foldRepairLanes,
  type NamenodeWait,
  type RepairLane,
} from '../model/repairHistory.ts'
import { RACK_OVERVIEW_HEIGHT, RackOverview } from './RackOverview.tsx'
import styles from './RepairTimeChart.module.css'

/** The axis grows in steps, so that similar runs share a scale and the axis does not reveal the end. */
const AXIS = { min_s: 45, step_s: 25 } as const
const MAX_LANE_HEIGHT = 92
/** In a low stage, the racks give way to lanes of this height. */
const MIN_LANE_HEIGHT = 26

const countWaits = (lanes: readonly RepairLane[]) => lanes.filter(({ waits }) => waits.length > 0).length

/** Draws the race between crashes and re-replication. Above the replicas of a block, a bar counts them. */
export function RepairTimeChart({ opened, size }: { opened: MapReduceRun; size: ElementSize }) {
  const { timeout_s, replication } = opened.scenario.config
  const { blocks: histories, now_s } = buildRepairHistory(opened.frame, opened.recording, timeout_s)
  // With several blocks, a lane for every replica would hide the race.
  const isFolded = histories.length > 1
  const blocks = histories.map((block) => (isFolded ? { ...block, replicas: foldRepairLanes(block.replicas) } : block))
  const isNarrow = size.width < STAGE_PHONE_BREAKPOINT_px
  const [margin, fontSize, blockGap] = isNarrow ? [12, 13, 8] : [32, Math.max(15, size.width / 80), 22]
  const left = margin + (isNarrow ? 3.8 : 7.6) * fontSize
  const axis_s = now_s <= AXIS.min_s ? AXIS.min_s : AXIS.step_s * Math.ceil(now_s / AXIS.step_s)
  const xAt = (time_s: number) => left + (size.width - margin - left) * Math.min(1, time_s / axis_s)
  // One lane stays free for the first copy, so that the bars do not move when it starts.
  const countLanes = ({ replicas }: BlockRepairHistory) =>
    1 + Math.max(isFolded ? countWaits(replicas) + 1 : replication + 1, replicas.length)
  const waitHeight = fontSize + 9
  const waitsHeightOf = ({ replicas }: BlockRepairHistory) => waitHeight * countWaits(replicas)
  const room = size.height - 52 - blockGap * blocks.length - fontSize - sum(blocks, waitsHeightOf)
  const racks = { x: margin, y: 8, width: size.width - 2 * margin, height: RACK_OVERVIEW_HEIGHT }
  const laneCount = Math.max(1, sum(blocks, countLanes))
  const racksBottom = room - racks.height > MIN_LANE_HEIGHT * laneCount ? racks.y + racks.height : 0
  const top = racksBottom + 40
  const pitch = Math.min(MAX_LANE_HEIGHT, (room - racksBottom) / laneCount)
  const topOf = (i: number) =>
    top + sum(blocks.slice(0, i), (block) => pitch * countLanes(block) + waitsHeightOf(block) + blockGap)
  const laneYOf = (i: number, lanes: readonly RepairLane[], k: number) =>
    topOf(i) + (k + 1) * pitch + waitHeight * countWaits(lanes.slice(0, k + 1))
  const axisY = topOf(blocks.length)
  const minSurplusWidth = (isNarrow ? 1.2 : 3.8) * fontSize

  const drawLane = (title: string, bars: readonly TimeChartBar[], y: number, isCount = false) => {
    const height = pitch * (isCount ? 0.88 : 0.76)
    const text = { y: y + height / 2, dy: '0.35em', fontSize }
    // A surplus replica is deleted almost at once, so its bars take some width from the next bars to stay visible.
    const minEndOf = (k: number) => {
      const bar = bars[k]
      const isSurplus = isCount ? bar?.look === 'strong' : bars[k - 1]?.look === 'group'
      return bar && isSurplus ? Math.min(xAt(now_s), xAt(bar.from_s) + minSurplusWidth) : 0
    }
    return (
      <g key={title} className={isCount ? styles.count : styles.replica}>
        <text {...text} x={margin}>
          {title}
        </text>
        <rect className={styles.track} x={left} y={y} width={xAt(axis_s) - left} height={height} rx={4} />
        {bars.map(({ from_s, to_s, look, labels }, k) => {
          const x = Math.max(xAt(from_s), minEndOf(k - 1))
          const width = Math.max(2, xAt(to_s) - x, minEndOf(k) - x)
          // A copy is too short for its label, which uses the empty lane before it.
          const isCopy = !isCount && (look === 'current' || look === 'strong')
          const inside = !isCopy && firstTextThatFits(labels, width - (isNarrow ? 2 : 10), fontSize)
          const freeFrom = k === 0 ? left : xAt(bars[k - 1]?.to_s ?? 0)
          const before = isCopy && firstTextThatFits(labels, x - freeFrom - 6, fontSize)
          const after = k === bars.length - 1 && firstTextThatFits(labels, xAt(axis_s) - x - width - 10, fontSize)
          const [labelX, anchor] = inside
            ? ([x + width / 2, 'middle'] as const)
            : before
              ? ([x - 6, 'end'] as const)
              : ([x + width + 8, 'start'] as const)
          return (
            <g key={k} data-look={look}>
              <rect {...{ x, y, width, height }} rx={4} />
              <text {...text} x={labelX} textAnchor={anchor} data-inside={Boolean(inside)}>
                {inside || before || after}
              </text>
            </g>
          )
        })}
      </g>
    )
  }
  // The label is above the lane, because a short wait is narrower than its label.
  const drawWait = ({ from_s, to_s }: NamenodeWait, y: number, hasLabel: boolean) => {
    const label = `Namenode waits up to ${timeout_s} s`
    const x = Math.min(xAt(from_s) + 4, xAt(axis_s) - estimateTextWidth(label, fontSize))
    return (
      <g key={`${y} ${from_s}`} className={styles.wait}>
        <text x={x} y={y - 10} fontSize={fontSize}>
          {hasLabel && label}
        </text>
        <path d={`M${xAt(from_s)} ${y}v-5H${xAt(to_s)}${to_s <= axis_s ? 'v5' : ''}`} />
      </g>
    )
  }
  const [labeledWait] = blocks.flatMap(({ replicas }) => replicas.flatMap(({ waits }) => waits))
  const titleOf = (datanode?: string) =>
    datanode === undefined ? 'Copies' : isNarrow ? datanode : `Datanode ${datanode}`
  return (
    <g data-diagram="repair" data-key-object>
      {racksBottom > 0 && <RackOverview {...{ opened, blocks }} box={racks} />}
      <g className={styles.chart}>
        {blocks.map(({ id, counts, replicas }, i) => (
          <g key={id}>
            {drawLane(isNarrow ? id : `Block ${id}`, counts, topOf(i), true)}
            {replicas.map(({ datanode, bars }, k) => drawLane(titleOf(datanode), bars, laneYOf(i, replicas, k)))}
          </g>
        ))}
        <path className={styles.now} d={`M${xAt(now_s)} ${top - 8}V${axisY - 12}`} />
        {blocks.flatMap(({ replicas }, i) =>
          replicas.flatMap(({ waits }, k) =>
            waits.map((wait) => drawWait(wait, laneYOf(i, replicas, k), wait === labeledWait)),
          ),
        )}
        {ticks(0, axis_s, isNarrow ? 4 : 7).map((time_s) => (
          <DiagramText
            key={time_s}
            x={xAt(time_s)}
            y={axisY}
            anchor={time_s === axis_s ? 'end' : 'middle'}
            size={fontSize}
            tone="faint"
          >
            {time_s} s
          </DiagramText>
        ))}
        <DiagramText
          x={xAt(now_s)}
          y={top - 18}
          anchor={now_s > 0.7 * axis_s ? 'end' : 'middle'}
          size={fontSize}
          tone="strong"
        >
          Now: {Math.round(now_s)} s
        </DiagramText>
      </g>
    </g>
  )
}
