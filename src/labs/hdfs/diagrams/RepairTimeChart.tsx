import { sort, ticks } from 'd3-array'
import { findById } from '../../../engine/text/collections.ts'
import { isNarrowBox } from '../../../scene/graphics/figureSpace.ts'
import { firstTextThatFits } from '../../../scene/graphics/firstTextThatFits.ts'
import { paintLine, paintShape, TONES, type Tone } from '../../../scene/graphics/tones.ts'
import type { TimeChartBar } from '../../../ui/diagram/timeChartRows.ts'
import type { ElementSize } from '../../../ui/hooks/useElementSize.ts'
import { FigureText } from '../../../ui/marks/FigureText.tsx'
import { BoxText, LabeledBox } from '../../../ui/marks/LabeledBox.tsx'
import type { MapReduceRun } from '../../mapreduce/typedRun.ts'
import { iconStyleOfDiskBlock } from '../components/HdfsBlockIcon.tsx'
import { colorOfBlock } from '../model/blockColor.ts'
import { findPermanentlyFailedNodes } from '../model/datanodeNotes.ts'
import { buildHdfsViewModel, hasUsableReplica } from '../model/hdfsViewModel.ts'
import { type BlockRepairHistory, buildRepairHistory } from '../model/repairHistory.ts'
import { layOutRackRow, type OverviewDatanode, RackOverview } from './RackOverview.tsx'

/** The axis grows in steps, so that similar runs share a scale and the axis does not reveal the end. */
const AXIS = { min_s: 45, step_s: 25 } as const
/** In a low stage, the racks give way to the lanes, so that each block gets this height. */
const MIN_BLOCK_HEIGHT = 125
const MAX_BLOCK_HEIGHT = 260
/** A count's bar is lower with too few replicas, and higher with too many. */
const COUNT_LEVELS: Partial<Record<TimeChartBar['look'], number>> = { changed: 1, strong: 3 }
const BAR_TONES: Partial<Record<TimeChartBar['look'], Tone>> = {
  data: 'key',
  failed: 'failed',
  strong: 'failed',
  current: 'message',
  changed: 'changed',
}

/** The count is the result of the race, so its bars are solid unless replicas are missing. */
function paintBar(look: TimeChartBar['look'], isCount: boolean) {
  // A surplus replica is neither a failure nor a risk.
  const tone = isCount && look === 'strong' ? 'key' : (BAR_TONES[look] ?? 'strong')
  const isSolid = isCount && (tone === 'key' || tone === 'failed')
  const fill = isSolid ? TONES[tone].ink : look === 'failed' ? 'var(--paper)' : TONES[tone].tint
  return { tone, isSolid, shape: { ...paintShape(tone === 'strong' ? 'muted' : tone, 1.25), fill } }
}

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
  const isNarrow = isNarrowBox(size)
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
      <g key={title}>
        <FigureText
          x={margin}
          y={track.y + track.height / 2}
          size={fontSize}
          {...(isCount ? { tone: 'strong' } : { weight: 500 })}
          text={title}
        />
        <rect fill="var(--page)" {...track} x={left} width={xAt(axis_s) - left} rx={4} />
        {bars.map(({ from_s, to_s, look, labels }, k) => {
          const x = Math.max(xAt(from_s), minEndOf(k - 1))
          const width = Math.max(2, xAt(to_s) - x, minEndOf(k) - x)
          const span = isCount ? spanOf(COUNT_LEVELS[look] ?? 2) : track
          const inside = firstTextThatFits(labels, width - (isNarrow ? 2 : 10), fontSize)
          // A copy is too short for its label, which uses the empty lane after it.
          const limit_s = bars[k + 1]?.from_s ?? (to_s < now_s - 1 ? now_s : axis_s)
          const after = { ...span, x: x + width + 6, width: xAt(limit_s) - x - width - 10 }
          const { tone, isSolid, shape } = paintBar(look, isCount)
          return (
            <g key={k} data-look={look}>
              <LabeledBox
                box={{ ...span, x, width }}
                radius={4}
                shape={shape}
                size={fontSize}
                tone={isSolid ? 'inverse' : tone}
                text={inside ?? ''}
              />
              {!inside && <BoxText box={after} anchor="start" size={fontSize} tone={tone} text={labels} />}
            </g>
          )
        })}
      </g>
    )
  }
  return (
    <g data-diagram="repair" data-key-object>
      {racksHeight > 0 && <RackOverview racks={layOutRackRow(listDatanodes(props, blocks), racksArea)} />}
      <g fontWeight={600}>
        {blocks.map(({ id, counts, failures, repairs }, i) => (
          <g key={id} data-block-color={colorOfBlock(id)}>
            {drawLane(isNarrow ? id : `Block ${id}`, counts, baselineOf(i), true)}
            {drawLane('Repair', repairs, baselineOf(i) + 1.2 * unit + 4)}
            {failures.map(({ datanode, at_s, isRestart }, k) => (
              <g key={datanode + at_s}>
                <path
                  stroke={isRestart ? 'var(--ink-2)' : 'var(--fail-ink)'}
                  strokeWidth={2}
                  d={`M${xAt(at_s)} ${baselineOf(i)}V${top + i * pitch + 4}`}
                />
                <FigureText
                  x={xAt(at_s) + 6}
                  y={top + i * pitch + 0.65 * fontSize + 1}
                  width={xAt(failures[k + 1]?.at_s ?? axis_s) - xAt(at_s) - 8}
                  size={fontSize}
                  tone={isRestart ? 'plain' : 'failed'}
                  text={[`${datanode}: ${isRestart ? 'restarts' : failure}`, datanode]}
                />
              </g>
            ))}
          </g>
        ))}
        <path {...paintLine('strong', 2)} d={`M${xAt(now_s)} ${top}V${axisY - 4}`} />
        {ticks(0, axis_s, isNarrow ? 4 : 7).map((time_s) => (
          <FigureText
            key={time_s}
            x={xAt(time_s)}
            y={axisY + 0.65 * fontSize}
            anchor={time_s === axis_s ? 'end' : 'middle'}
            size={fontSize}
            weight={500}
            text={`${time_s} s`}
          />
        ))}
        <FigureText
          x={xAt(now_s)}
          y={top - 8 - 0.35 * fontSize}
          anchor={now_s > 0.7 * axis_s ? 'end' : 'middle'}
          size={fontSize}
          tone="strong"
          text={`Now: ${Math.round(now_s)} s`}
        />
      </g>
    </g>
  )
}
