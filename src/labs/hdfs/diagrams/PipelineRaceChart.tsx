import type { Address } from '../../../engine/kernel/role.ts'
import { TimeChart } from '../../../ui/diagram/TimeChart.tsx'
import type { TimeChartBar } from '../../../ui/diagram/timeChartRows.ts'
import type { ElementSize } from '../../../ui/hooks/useElementSize.ts'
import type { MapReduceRun } from '../../mapreduce/typedRun.ts'
import { listPipelineArrivals } from '../model/tradeOffs.ts'

const MIN_HEIGHT_PER_REPLICA = 60

/**
 * Compares the first block's pipeline with a client that sends every replica itself. The simulator has no such client,
 * so that row repeats the measured first hop: the replicas would share the client's one link.
 */
export function PipelineRaceChart({ opened, size }: { opened: MapReduceRun; size: ElementSize }) {
  const arrivals = listPipelineArrivals(opened)
  const [first] = arrivals
  if (first === undefined) return null
  const hop_s = (first.time_us - first.sent_us) / 1e6
  const replicas = arrivals.length
  // In a low chart, the lanes are too thin for labels. Transfers that do not overlap can then share the whole row.
  const isLow = size.height < MIN_HEIGHT_PER_REPLICA * replicas
  const barOf = (
    from: Address | undefined,
    to: Address | null,
    to_s: number,
    slot: number,
    look: TimeChartBar['look'],
  ) => ({
    from_s: to_s - hop_s,
    to_s,
    ...(isLow && look === 'planned' ? { slot: 0, span: replicas } : { slot }),
    look,
    labels: isLow && look === 'data' ? [] : [`${from} → ${to}`, `to ${to}`, `${to}`],
  })
  const pipeline = arrivals.map(({ node, route, time_us }, i) =>
    barOf(route[i], node, (time_us - first.sent_us) / 1e6, i, 'data'),
  )
  const direct = arrivals.map(({ node, route }, i) => barOf(route[0], node, (i + 1) * hop_s, i, 'planned'))
  const endOf = (bars: readonly TimeChartBar[]) => bars.at(-1)?.to_s ?? 0
  const rowOf = (titles: string[], bars: readonly TimeChartBar[]) => ({
    titles,
    subtitles: [`${endOf(bars).toFixed(1)} s`],
    bars,
    minSlots: replicas,
  })
  return (
    <TimeChart
      name="race"
      size={size}
      rows={[rowOf(['Pipeline'], pipeline), rowOf(['Client sends all', 'Direct'], direct)]}
      now_s={endOf(pipeline)}
      nowLabel="Pipeline done"
      axisStep_s={replicas * hop_s}
    />
  )
}
