import { pairs, sort } from 'd3-array'
import type { Frame } from '../../../engine/record/frame.ts'
import type { Recording } from '../../../engine/record/recording.ts'
import { findByName } from '../../../engine/text/collections.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import { mapReduceClusterOf } from '../../../protocols/mapreduce/cluster.ts'
import type { MapReduceState } from '../../../protocols/mapreduce/state.ts'
import { createStatusBarScanner, type TimeChartStatus } from '../../../ui/diagram/statusBars.ts'
import type { TimeChartBar } from '../../../ui/diagram/TimeChart.tsx'

/** The namenode's wait for a silent datanode. It spans the whole timeout, even if the datanode returns earlier. */
export type NamenodeWait = Pick<TimeChartBar, 'from_s' | 'to_s'>

export interface RepairLane {
  /** Undefined in the lane that collects the copies to several datanodes. */
  readonly datanode?: string
  readonly bars: readonly TimeChartBar[]
  readonly waits: readonly NamenodeWait[]
}

/** The history of one block: its number of live replicas, and the replica on each datanode. */
export interface BlockRepairHistory {
  readonly id: string
  readonly counts: readonly TimeChartBar[]
  readonly replicas: readonly RepairLane[]
}

const MAX_BLOCKS = 4

const firstBlocksOf = (frame: Frame<MapReduceState>) =>
  Object.values(mapReduceClusterOf(frame).namenode.files).flat().slice(0, MAX_BLOCKS)

function describeCount(live: number, wanted: number): TimeChartStatus {
  if (live === 0) return { look: 'failed', labels: ['No live replica: lost', 'Lost', '0'] }
  const labels = [formatCount(live, 'live replica'), `${live} live`, `${live}`]
  if (live > wanted) return { look: 'strong', labels: [`${labels[0]}: too many`, ...labels] }
  return live < wanted ? { look: 'changed', labels: [`${labels[0]}: at risk`, ...labels] } : { look: 'data', labels }
}

/** Tracks each block on each datanode. A replica is live if its datanode is running, whatever the namenode believes. */
const scanReplicas = createStatusBarScanner<MapReduceState>((frame) => {
  const { namenode, workers } = mapReduceClusterOf(frame)
  const statusOf = (id: string, { name, isUp, state }: (typeof workers)[number]): TimeChartStatus => {
    if (!state.blocks[id]) {
      const copy = namenode.lacking?.find(({ block, copy }) => block === id && copy?.to === name)?.copy
      if (copy && !findByName(workers, copy.from)?.isUp)
        return { look: 'strong', labels: [`Copy fails: ${copy.from} is down`, 'Copy fails'] }
      return { look: 'current', labels: copy ? ['Copy'] : [] }
    }
    if (isUp) return { look: 'data', labels: ['Replica'] }
    if (namenode.datanodes[name]?.alive) return { look: 'failed', labels: ['Down'] }
    return { look: 'group', labels: ['Marked dead', 'Dead'] }
  }
  return firstBlocksOf(frame).flatMap(({ id }): [string, TimeChartStatus][] => [
    [id, describeCount(workers.filter(({ isUp, state }) => isUp && state.blocks[id]).length, namenode.replication)],
    ...workers.map((worker): [string, TimeChartStatus] => [`${id} ${worker.name}`, statusOf(id, worker)]),
  ])
})

function describeOutage(bar: TimeChartBar, timeout_s: number): TimeChartBar {
  const down_s = Math.round(bar.to_s - bar.from_s)
  // A datanode stays down after its timeout, so the length of such a bar is not the length of the outage.
  if (down_s === 0 || down_s >= timeout_s) return bar
  return { ...bar, labels: [`Down for ${down_s} s`, `Down ${down_s} s`, `${down_s} s`] }
}

/** Keeps the lanes of the datanodes that go down. Of all other lanes, only the copies remain, in one shared lane. */
export function foldRepairLanes(lanes: readonly RepairLane[]): RepairLane[] {
  const copies = lanes.flatMap(({ datanode, bars, waits }) =>
    bars
      .filter(({ look }) => waits.length === 0 && (look === 'current' || look === 'strong'))
      .map((bar) => ({
        ...bar,
        labels: [
          ...bar.labels.filter((text) => /copy$/i.test(text)).map((text) => `${text} to ${datanode}`),
          ...bar.labels,
        ],
      })),
  )
  const shared = copies.length > 0 ? [{ bars: sort(copies, ({ from_s }) => from_s), waits: [] }] : []
  return [...lanes.filter(({ waits }) => waits.length > 0), ...shared]
}

/** Returns the race between crashes and re-replication for the first blocks, up to the frame's step. */
export function buildRepairHistory(
  frame: Frame<MapReduceState>,
  recording: Recording<MapReduceState>,
  timeout_s: number,
): { blocks: BlockRepairHistory[]; now_s: number } {
  const { barsOf, now_s } = scanReplicas(frame, recording)
  const blocks = firstBlocksOf(frame).map(({ id }) => {
    const lanes = mapReduceClusterOf(frame)
      .workers.map(({ name }) => ({ datanode: name, bars: barsOf(`${id} ${name}`) }))
      .filter(({ bars }) => bars.length > 0)
    // A copy was wasted if it replaced a replica that came back.
    const falseAlarms = lanes.flatMap(({ bars }) =>
      pairs(bars).flatMap(([bar, next]) => (bar.look === 'group' && next.look === 'data' ? bar : [])),
    )
    const describe = (bar: TimeChartBar, i: number, lane: readonly TimeChartBar[]): TimeChartBar[] => {
      if (bar.look === 'data' && i === lane.length - 1 && bar.to_s < now_s)
        return [bar, { from_s: bar.to_s, to_s: now_s, look: 'plain', labels: ['Surplus replica deleted', 'Deleted'] }]
      if (bar.look === 'failed') return [describeOutage(bar, timeout_s)]
      const isWasted =
        bar.look === 'current' && falseAlarms.some(({ from_s, to_s }) => from_s <= bar.from_s && bar.from_s < to_s)
      return [isWasted ? { ...bar, look: 'strong', labels: ['Wasted copy', 'Wasted'] } : bar]
    }
    const replicas = sort(lanes, ({ bars }) => bars[0]?.from_s)
    return {
      id,
      counts: barsOf(id),
      replicas: replicas.map((lane) => ({
        ...lane,
        bars: lane.bars.flatMap(describe),
        waits: lane.bars.flatMap(({ look, from_s, to_s }, i) =>
          look === 'failed' ? { from_s, to_s: lane.bars[i + 1]?.look === 'group' ? to_s : from_s + timeout_s } : [],
        ),
      })),
    }
  })
  return { blocks, now_s }
}
