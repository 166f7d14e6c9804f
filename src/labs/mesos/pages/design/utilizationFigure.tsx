import { range, sum } from 'd3-array'
import { formatCount } from '../../../../engine/text/plural.ts'
import {
  CPUS_IN_EXAMPLE_CLUSTER,
  CPUS_PER_EXAMPLE_NODE,
  getFirstStartOfFramework_s,
  getTwoFrameworkRun,
  getTwoFrameworkStatusAt,
  type TwoFrameworkRun,
} from '../../../../page-models/mesos/design/partitionModel.ts'
import { formatResourceShare } from '../../../../protocols/mesos/resources.ts'
import { FigureText } from '../../../../ui/marks/FigureText.tsx'
import { getFillOfExampleFramework } from '../../model/frameworkStyle.ts'
import {
  type MesosDesignFigure,
  PANEL_PAINT,
  PANEL_TEXT,
  PanelAxis,
  PanelBox,
  PanelCpuGrid,
  PanelGridLine,
  PanelHeading,
  PanelLegendItem,
} from './panel.tsx'

const [LEFT, RIGHT, BOTTOM] = [66, 576, 410]
/** The slowest split ends before this time. */
const AXIS_END_s = 130
const TIME_TICKS_s = range(0, AXIS_END_s, 30)
const xOf = (time_s: number) => LEFT + (time_s / AXIS_END_s) * (RIGHT - LEFT)

/**
 * The chart height that represents all CPUs of the cluster. Both panels use it, so that their areas can be compared.
 */
const CLUSTER_HEIGHT = 264

/** Shows how much of the cluster Hadoop and Pregel use over time, in static partitions and shared (CS162 slide 50). */
export function buildUtilizationFigure(showsSharing: boolean, now_s: number, split = 2): MesosDesignFigure {
  const [partitioned, shared] = [getTwoFrameworkRun('Pregel', 'static', split), getTwoFrameworkRun('Pregel', 'mesos')]
  const { waiting, idle } = getTwoFrameworkStatusAt(partitioned, now_s)
  const shareRow = (run: TwoFrameworkRun, time_s: number) =>
    Object.values(getTwoFrameworkStatusAt(run, time_s).running).map((tasks) =>
      formatResourceShare(tasks / CPUS_IN_EXAMPLE_CLUSTER),
    )
  const runs = showsSharing ? [partitioned, shared] : [partitioned]
  return {
    sentence: showsSharing
      ? `Can a fixed split reach the utilization of the shared cluster? *This split: ${formatResourceShare(partitioned.utilization)}. Shared cluster: ${formatResourceShare(shared.utilization)}.*`
      : `With *static partitioning*, each framework owns half of the cluster. At ${now_s} s, ${formatCount(sum(Object.values(waiting)), 'task waits', 'tasks wait')} and ${formatCount(idle, 'CPU is', 'CPUs are')} idle.`,
    panels: showsSharing
      ? runs.map((run, i) => <ClusterUsagePanel key={i} run={run} split={split} isShared={run === shared} />)
      : [
          <PartitionsPanel key="static" run={partitioned} now_s={now_s} />,
          <QueuesPanel key="queues" run={partitioned} now_s={now_s} />,
        ],
    table: {
      titles: [
        'Time',
        ...runs.flatMap((run) => run.frameworks.map((name) => `${name}, ${run === shared ? 'shared' : 'partitioned'}`)),
      ],
      rows: [5, 15, 25, 40, 50, 60, 70, 80].map((time_s) => [
        `${time_s} s`,
        ...runs.flatMap((run) => shareRow(run, time_s)),
      ]),
    },
  }
}

const describeRun = ({ utilization, makespan_s }: TwoFrameworkRun) =>
  `Utilization ${formatResourceShare(utilization)}, all jobs done after ${Math.round(makespan_s)} s`

/** Returns the SVG path of an area chart of the number of CPUs that the given frameworks use over time. */
function getUsagePath(run: TwoFrameworkRun, frameworks: readonly string[], bottom: number): string {
  const heights = range(AXIS_END_s).map((second) => {
    const { running } = getTwoFrameworkStatusAt(run, second + 0.5)
    return (sum(frameworks, (name) => running[name]) / CPUS_IN_EXAMPLE_CLUSTER) * CLUSTER_HEIGHT
  })
  return `M${LEFT} ${bottom}${heights.map((height, second) => `V${bottom - height}H${xOf(second + 1)}`).join('')}V${bottom}Z`
}

function ShareGrid({ shares, bottom }: { shares: readonly number[]; bottom: number }) {
  return shares.map((share) => (
    <PanelGridLine
      key={share}
      from={LEFT}
      to={RIGHT}
      y={bottom - share * CLUSTER_HEIGHT}
      label={formatResourceShare(share)}
    />
  ))
}

/** The baseline of each framework's chart. */
const PARTITION_BOTTOMS = [232, BOTTOM] as const

function PartitionsPanel({ run, now_s }: { run: TwoFrameworkRun; now_s: number }) {
  return (
    <>
      <PanelHeading title="Static partitioning" subtitle="Share of the cluster’s CPUs in use over time" />
      {PARTITION_BOTTOMS.map((bottom, i) => {
        const name = run.frameworks[i] as string
        const top = bottom - CLUSTER_HEIGHT / 2
        return (
          <g key={name}>
            <PanelLegendItem x={LEFT} y={top - 17} name={name} />
            <ShareGrid shares={[0, 0.25, 0.5]} bottom={bottom} />
            <path d={getUsagePath(run, [name], bottom)} fill={getFillOfExampleFramework(name)} />
            <path {...PANEL_PAINT.rule} d={`M${xOf(now_s)} ${top}V${bottom}`} />
          </g>
        )
      })}
      <PanelAxis ticks={TIME_TICKS_s} xOf={xOf} y={BOTTOM} />
    </>
  )
}

/** Draws the whole cluster until the last job ends, so that its idle CPUs have an area too. */
function ClusterUsagePanel({ run, split, isShared }: { run: TwoFrameworkRun; split: number; isShared: boolean }) {
  const [first, second] = run.frameworks
  const top = BOTTOM - CLUSTER_HEIGHT
  const border = BOTTOM - (CLUSTER_HEIGHT * split * CPUS_PER_EXAMPLE_NODE) / CPUS_IN_EXAMPLE_CLUSTER
  const delay_s = getFirstStartOfFramework_s(run, second)
  return (
    <>
      <PanelHeading title={isShared ? 'Shared cluster' : 'Static partitioning'} subtitle={describeRun(run)} />
      <PanelLegendItem x={LEFT} y={top - 59} name={first} />
      <PanelLegendItem x={LEFT + 140} y={top - 59} name={second} />
      <PanelLegendItem x={LEFT + 266} y={top - 59} name="Idle CPUs" look="empty" />
      <ShareGrid shares={[0, 0.5, 1]} bottom={BOTTOM} />
      <rect {...PANEL_PAINT.empty} x={LEFT} y={top} width={xOf(run.makespan_s) - LEFT} height={CLUSTER_HEIGHT} />
      <path
        d={isShared ? getUsagePath(run, run.frameworks, BOTTOM) : getUsagePath(run, [second], border)}
        fill={getFillOfExampleFramework(second)}
      />
      <path d={getUsagePath(run, [first], BOTTOM)} fill={getFillOfExampleFramework(first)} />
      {delay_s > 0 && (
        <>
          <path {...PANEL_PAINT.rule} d={`M${LEFT} ${top - 6}v-14H${xOf(delay_s)}v14`} />
          <FigureText
            {...PANEL_TEXT.strong}
            x={xOf(delay_s) + 10}
            y={top - 19}
            text={`${second} starts ${delay_s} s later`}
          />
        </>
      )}
      {!isShared && <path {...PANEL_PAINT.rule} d={`M${LEFT} ${border}H${RIGHT}`} />}
      <PanelAxis ticks={TIME_TICKS_s} xOf={xOf} y={BOTTOM} />
    </>
  )
}

/** Shows the CPUs and the waiting tasks of each partition at one time. Each partition is drawn beside its chart. */
function QueuesPanel({ run, now_s }: { run: TwoFrameworkRun; now_s: number }) {
  const { running, waiting } = getTwoFrameworkStatusAt(run, now_s)
  const cpus = CPUS_IN_EXAMPLE_CLUSTER / run.frameworks.length
  return (
    <>
      <PanelHeading title={`The partitions at ${now_s} s`} subtitle="Each task needs one CPU" />
      {PARTITION_BOTTOMS.map((bottom, i) => {
        const name = run.frameworks[i] as string
        const [busy, queued, fill] = [running[name] ?? 0, waiting[name] ?? 0, getFillOfExampleFramework(name)]
        return (
          <g key={name} transform={`translate(2 ${bottom - CLUSTER_HEIGHT / 2})`}>
            <FigureText {...PANEL_TEXT.strong} x={0} y={-17} text={`${cpus - busy} of ${cpus} CPUs idle`} />
            <PanelBox width={256} height={132} />
            <PanelCpuGrid x={12} y={10} count={cpus} columns={4} users={Array<string>(busy).fill(name)} />
            <FigureText {...PANEL_TEXT.strong} x={290} y={-17} text={`Waiting tasks: ${queued}`} />
            {range(queued).map((task) => (
              <rect
                key={task}
                x={290 + (task % 10) * 30}
                y={10 + Math.floor(task / 10) * 30}
                width={25}
                height={25}
                rx={4}
                fill={fill}
              />
            ))}
          </g>
        )
      })}
    </>
  )
}
