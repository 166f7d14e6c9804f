import { sort, ticks } from 'd3-array'
import { findById } from '../../../engine/text/collections.ts'
import { firstTextThatFits } from '../../../scene/graphics/firstTextThatFits.ts'
import type { TimeChartBar } from '../../../ui/diagram/timeChartRows.ts'
import type { ElementSize } from '../../../ui/hooks/useElementSize.ts'
import { STAGE_PHONE_BREAKPOINT_px } from '../../../ui/stage/fitFigureIntoStage.ts'
import { CenteredText } from '../../mapreduce/components/shapes.tsx'
import type { MapReduceRun } from '../../mapreduce/typedRun.ts'
import { iconStyleOfDiskBlock } from '../components/HdfsBlockIcon.tsx'
import { colorOfBlock } from '../model/blockColor.ts'
import { findPermanentlyFailedNodes } from '../model/datanodeNotes.ts'
import { buildHdfsViewModel, hasUsableReplica } from '../model/hdfsViewModel.ts'
import { type BlockRepairHistory, buildRepairHistory } from '../model/repairHistory.ts'
import { layOutRackRow, type OverviewDatanode, RackOverview } from './RackOverview.tsx'
import styles from './RepairTimeChart.module.css'

/** The axis grows in steps, so that similar runs share a scale and the axis does not reveal the end. */
const AXIS = { min_s: 45, step_s: 25 } as const
/** In a low stage, the racks give way to the lanes, so that each block gets this height. */
const MIN_BLOCK_HEIGHT = 125
const MAX_BLOCK_HEIGHT = 260
/** A count's bar is lower with too few replicas, and higher with too many. */
const COUNT_LEVELS: Partial<Record<TimeChartBar['look'], number>> = { changed: 1, strong: 3 }

interface RepairTimeChartProps {
  readonly opened: MapReduceRun
  readonly size: ElementSize
  /** The words for a datanode that never recovers. */
  readonly failure: string
}

function listDatanodes(
  { opened: { frame, scenario }, failure }: RepairTimeChartProps,
  blocks: BlockRepairHistory[],
): OverviewDatanode[] {
  const viewModel = buildHdfsViewModel(frame, scenario.config)
  const failed = findPermanentlyFailedNodes(frame)
  return viewModel.racks.flatMap((rack) =>
    sort(rack.datanodes, ({ name }) => name).map(({ name, isUp, blocks: stored }) => {
      // A datanode that will recover is only restarting, so its replicas are not drawn as lost.
      const isRestarting = !isUp && !failed.has(name)
      const slots = blocks.map(({ id }) => {
        const replica = findById(stored, id)
        // The namenode may have ordered a copy from a datanode that is down. That copy never arrives.
        if (!replica || (replica.status === 'coming' && !hasUsableReplica(viewModel, id))) return { id }
        return { id, look: isRestarting ? 'unavailable' : iconStyleOfDiskBlock(replica, true) }
      })
      return {
        name,
        rack: rack.name,
        isRestarting,
        slots,
        failure: isUp ? undefined : isRestarting ? 'restarts' : failure,
      }
    }),
  )
}

/** Draws the race between failures and re-replication. A block has a lane for its replicas, and one for its repair. */
export function RepairTimeChart(props: RepairTimeChartProps) {
  const { opened, size, failure } = props
  const { blocks, now_s } = buildRepairHistory(opened.frame, opened.recording, opened.scenario.config.timeout_s)
  const isNarrow = size.width < STAGE_PHONE_BREAKPOINT_px
  const [margin, fontSize] = isNarrow ? [12, 13] : [32, Math.max(15, size.width / 90)]
  const left = margin + (isNarrow ? 3.8 : 7.2) * fontSize
  const axis_s = now_s <= AXIS.min_s ? AXIS.min_s : AXIS.step_s * Math.ceil(now_s / AXIS.step_s)
  const xAt = (time_s: number) => left + (size.width - margin - left) * Math.min(1, time_s / axis_s)
  const spare = size.height - 3.6 * fontSize - MIN_BLOCK_HEIGHT * blocks.length
  const racksHeight = spare > 90 ? Math.min(spare - 16, (0.4 - 0.06 * blocks.length) * size.height) : 0
  const racksArea = { x: margin, y: 12, width: size.width - 2 * margin, height: racksHeight }
  const top = racksHeight + (racksHeight > 0 ? 3.4 : 1.8) * fontSize
  const pitch = Math.min(MAX_BLOCK_HEIGHT, (size.height - top - 2 * fontSize) / Math.max(1, blocks.length))
  // Each block has a line for its failures, three units for its count, and one unit for its repair.
  const unit = (pitch - fontSize - 16) / 4.2
  const baselineOf = (i: number) => top + i * pitch + fontSize + 6 + 3 * unit
  const axisY = top + pitch * blocks.length
  const minSurplusWidth = (isNarrow ? 2.8 : 3.4) * fontSize

  const drawLane = (title: string, bars: readonly TimeChartBar[], bottom: number, isCount = false) => {
    const spanOf = (level: number) => ({ y: bottom - level * unit, height: level * unit })
    const track = spanOf(isCount ? 2 : 1.2)
    // A surplus replica is deleted almost at once, so its bars take some width from the next bars to stay visible.
    const minEndOf = (k: number) => {
      const bar = bars[k]
      const isSurplus = isCount && bar?.look === 'strong'
      return bar && isSurplus ? Math.min(xAt(now_s), xAt(bar.from_s) + minSurplusWidth) : 0
    }
    return (
      <g key={title} className={isCount ? styles.count : styles.replica}>
        <CenteredText box={{ ...track, x: margin, width: 0 }}>{title}</CenteredText>
        <rect className={styles.track} {...track} x={left} width={xAt(axis_s) - left} rx={4} />
        {bars.map(({ from_s, to_s, look, labels }, k) => {
          const x = Math.max(xAt(from_s), minEndOf(k - 1))
          const width = Math.max(2, xAt(to_s) - x, minEndOf(k) - x)
          const span = isCount ? spanOf(COUNT_LEVELS[look] ?? 2) : track
          const inside = firstTextThatFits(labels, width - (isNarrow ? 2 : 10), fontSize)
          // A copy is too short for its label, which uses the empty lane after it.
          const limit_s = bars[k + 1]?.from_s ?? (to_s < now_s - 1 ? now_s : axis_s)
          const after = firstTextThatFits(labels, xAt(limit_s) - x - width - 10, fontSize)
          const [labelX, anchor] = inside ? ([x + width / 2, 'middle'] as const) : ([x + width + 6, 'start'] as const)
          return (
            <g key={k} data-look={look}>
              <rect {...{ x, width }} {...span} rx={4} />
              <CenteredText box={{ ...span, x: labelX, width: 0 }} textAnchor={anchor} data-inside={Boolean(inside)}>
                {inside || after}
              </CenteredText>
            </g>
          )
        })}
      </g>
    )
  }
  return (
    <g data-diagram="repair" data-key-object>
      {racksHeight > 0 && <RackOverview racks={layOutRackRow(listDatanodes(props, blocks), racksArea)} />}
      <g className={styles.chart} fontSize={fontSize}>
        {blocks.map(({ id, counts, failures, repairs }, i) => (
          <g key={id} data-block-color={colorOfBlock(id)}>
            {drawLane(isNarrow ? id : `Block ${id}`, counts, baselineOf(i), true)}
            {drawLane('Repair', repairs, baselineOf(i) + 1.2 * unit + 4)}
            {failures.map(({ datanode, at_s, isRestart }, k) => (
              <g key={datanode + at_s} className={styles.failure} data-restart={isRestart}>
                <path d={`M${xAt(at_s)} ${baselineOf(i)}V${top + i * pitch + 4}`} />
                <text x={xAt(at_s) + 6} y={top + i * pitch + fontSize + 1}>
                  {firstTextThatFits(
                    [`${datanode}: ${isRestart ? 'restarts' : failure}`, datanode],
                    xAt(failures[k + 1]?.at_s ?? axis_s) - xAt(at_s) - 8,
                    fontSize,
                  )}
                </text>
              </g>
            ))}
          </g>
        ))}
        <path className={styles.now} d={`M${xAt(now_s)} ${top}V${axisY - 4}`} />
        {ticks(0, axis_s, isNarrow ? 4 : 7).map((time_s) => (
          <text
            key={time_s}
            className={styles.tick}
            x={xAt(time_s)}
            y={axisY + fontSize}
            textAnchor={time_s === axis_s ? 'end' : 'middle'}
          >
            {time_s} s
          </text>
        ))}
        <text x={xAt(now_s)} y={top - 8} textAnchor={now_s > 0.7 * axis_s ? 'end' : 'middle'}>
          Now: {Math.round(now_s)} s
        </text>
      </g>
    </g>
  )
}
