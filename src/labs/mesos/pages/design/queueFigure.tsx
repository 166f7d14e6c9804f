import { range, sum } from 'd3-array'
import { formatCount } from '../../../../engine/text/plural.ts'
import { getPartitionsAt, getTwoFrameworkRun } from '../../../../page-models/mesos/design/partitionModel.ts'
import { getFillOfExampleFramework } from '../../model/frameworkStyle.ts'
import styles from './MesosDesignPage.module.css'
import { type MesosDesignFigure, PanelHeading, PanelNode, PanelText } from './panel.tsx'

/** `demand` shows the tasks before they are placed, `queues` in static partitions, and `pool` in a shared cluster. */
type QueueView = 'demand' | 'queues' | 'pool'
type Partition = ReturnType<typeof getPartitionsAt>[number]

const FRAMEWORK_PURPOSES: Readonly<Record<string, string>> = {
  Hadoop: 'A framework that processes large files',
  Pregel: 'A framework that analyzes graphs',
}
const [TASKS_PER_ROW, TASK_PITCH] = [14, 42]

/** Shows each framework's waiting tasks above its half of the cluster, at one time. */
export function buildQueueFigure(view: QueueView, now_s: number): MesosDesignFigure {
  const placed = getPartitionsAt(getTwoFrameworkRun('Pregel', view === 'pool' ? 'mesos' : 'static'), now_s)
  const partitions = view === 'demand' ? placed.map(withoutPlacement) : placed
  const [first, second] = partitions.map((partition) => <QueuePanel key={partition.name} {...partition} view={view} />)
  const [waiting, idle] = [sum(partitions, ({ waiting }) => waiting), sum(partitions, ({ idle }) => idle)]
  const status = `*${formatCount(waiting, 'task waits', 'tasks wait')}* and ${formatCount(idle, 'CPU is', 'CPUs are')} idle`
  const sentences = {
    demand: `At ${now_s} s, the two frameworks have *${formatCount(waiting, 'task')}* to run. Each task needs one CPU.`,
    queues: `Each framework may use only its own machines. At ${now_s} s, ${status}.`,
    pool: `Each framework may use any machine. At ${now_s} s, ${status}.`,
  }
  return {
    sentence: sentences[view],
    panels: [first, second],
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

function QueuePanel({ name, waiting, nodes, cpus, idle, view }: Partition & { view: QueueView }) {
  return (
    <>
      <PanelHeading title={name} subtitle={FRAMEWORK_PURPOSES[name] ?? ''} />
      <PanelText x={2} y={104} variant="strong">
        {view === 'demand' ? `${formatCount(waiting, 'task')} to run` : formatCount(waiting, 'waiting task')}
      </PanelText>
      {range(waiting).map((task) => (
        <rect
          key={task}
          x={2 + (task % TASKS_PER_ROW) * TASK_PITCH}
          y={126 + Math.floor(task / TASKS_PER_ROW) * TASK_PITCH}
          width={36}
          height={36}
          rx={5}
          fill={getFillOfExampleFramework(name)}
        />
      ))}
      {view !== 'pool' && <rect className={styles.inner} x={2} y={266} width={582} height={174} rx={16} />}
      {nodes.map(({ name: node, tasks }, i) => (
        <PanelNode key={node} x={22 + i * 150} y={286} tasks={tasks} />
      ))}
      <PanelText x={330} y={336} variant="strong">
        {view === 'pool' ? `${nodes.length} shared machines` : `${name}’s ${nodes.length} machines`}
      </PanelText>
      <PanelText x={330} y={370}>
        {view === 'demand' ? `${cpus} CPUs` : `${idle} of ${cpus} CPUs idle`}
      </PanelText>
    </>
  )
}
