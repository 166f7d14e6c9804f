import { range, sum } from 'd3-array'
import { formatCount } from '../../../../engine/text/plural.ts'
import { getPartitionsAt, getTwoFrameworkRun } from '../../../../page-models/mesos/design/partitionModel.ts'
import { FigureText } from '../../../../ui/marks/FigureText.tsx'
import { getFillOfExampleFramework } from '../../model/frameworkStyle.ts'
import { type MesosDesignFigure, PANEL_NODE_SIZE, PANEL_TEXT, PanelBox, PanelHeading, PanelNode } from './panel.tsx'

/** `demand` shows the tasks before they are placed, and `queues` in static partitions. */
type QueueView = 'demand' | 'queues'
type Partition = ReturnType<typeof getPartitionsAt>[number]

const FRAMEWORK_PURPOSES: Readonly<Record<string, string>> = {
  Hadoop: 'A framework that processes large files',
  Pregel: 'A framework that analyzes graphs',
}

/** A narrow box stacks the two panels, so they must be low enough to stay visible above a question. */
const LAYOUTS = {
  wide: { count: { x: 2, y: 104 }, queueTop: 126, tasksPerRow: 14, nodeTop: 286, margin: 20 },
  narrow: { count: { x: 330, y: 16 }, queueTop: 36, tasksPerRow: 20, nodeTop: 104, margin: 6 },
} as const
const PANEL_WIDTH = 582

/** Shows each framework's waiting tasks above its half of the cluster, at one time. */
export function buildQueueFigure(view: QueueView, now_s: number): MesosDesignFigure {
  const placed = getPartitionsAt(getTwoFrameworkRun('Pregel', 'static'), now_s)
  const partitions = view === 'demand' ? placed.map(withoutPlacement) : placed
  const drawPanels = (isNarrow: boolean) =>
    partitions.map((partition) => <QueuePanel key={partition.name} {...partition} view={view} isNarrow={isNarrow} />)
  const [waiting, idle] = [sum(partitions, ({ waiting }) => waiting), sum(partitions, ({ idle }) => idle)]
  const status = `*${formatCount(waiting, 'task waits', 'tasks wait')}* and ${formatCount(idle, 'CPU is', 'CPUs are')} idle`
  const sentences = {
    demand: `At ${now_s} s, the two frameworks have *${formatCount(waiting, 'task')}* to run. Each task needs one CPU.`,
    queues: `Each framework may use only its own machines. At ${now_s} s, ${status}.`,
  }
  const stackedHeight = LAYOUTS.narrow.nodeTop + PANEL_NODE_SIZE + LAYOUTS.narrow.margin
  return {
    sentence: sentences[view],
    panels: drawPanels(false),
    stackedPanels: drawPanels(true),
    stackedHeights: [stackedHeight, stackedHeight],
    table: {
      titles: ['Framework', 'Tasks', 'Waiting tasks'],
      rows: partitions.map(({ name, tasks, waiting }) => [name, tasks, waiting]),
    },
  }
}

const withoutPlacement = (partition: Partition): Partition => ({
  ...partition,
  waiting: partition.tasks,
  idle: partition.cpus,
  nodes: partition.nodes.map((node) => ({ ...node, tasks: [] })),
})

function QueuePanel({
  name,
  waiting,
  nodes,
  cpus,
  idle,
  view,
  isNarrow,
}: Partition & { view: QueueView; isNarrow: boolean }) {
  const { count, queueTop, tasksPerRow, nodeTop, margin } = LAYOUTS[isNarrow ? 'narrow' : 'wide']
  const pitch = PANEL_WIDTH / tasksPerRow
  return (
    <>
      <PanelHeading title={name} subtitle={isNarrow ? '' : (FRAMEWORK_PURPOSES[name] ?? '')} />
      <FigureText
        {...PANEL_TEXT.strong}
        {...count}
        text={view === 'demand' ? `${formatCount(waiting, 'task')} to run` : formatCount(waiting, 'waiting task')}
      />
      {range(waiting).map((task) => (
        <rect
          key={task}
          x={2 + (task % tasksPerRow) * pitch}
          y={queueTop + Math.floor(task / tasksPerRow) * pitch}
          width={pitch - 5}
          height={pitch - 5}
          rx={5}
          fill={getFillOfExampleFramework(name)}
        />
      ))}
      <PanelBox look="inner" x={2} y={nodeTop - margin} width={PANEL_WIDTH} height={PANEL_NODE_SIZE + 2 * margin} />
      {nodes.map(({ name: node, tasks }, i) => (
        <PanelNode key={node} x={22 + i * 150} y={nodeTop} tasks={tasks} />
      ))}
      <FigureText {...PANEL_TEXT.strong} x={330} y={nodeTop + 50} text={`${name}’s ${nodes.length} machines`} />
      <FigureText
        {...PANEL_TEXT.plain}
        x={330}
        y={nodeTop + 84}
        text={view === 'demand' ? `${cpus} CPUs` : `${idle} of ${cpus} CPUs idle`}
      />
    </>
  )
}
