import {
  EXAMPLE_HADOOP_JOBS,
  type NodeWithExecutors,
  placeExampleJobs,
} from '../../../../page-models/mesos/design/frameworkModel.ts'
import type { Point } from '../../../../scene/graphics/geometry.ts'
import styles from './MesosDesignPage.module.css'
import { type MesosDesignFigure, PanelArrow, PanelHeading, PanelText } from './panel.tsx'

/** Shows a framework with its jobs beside the cluster, before or after it places their tasks (CS162 slide 49). */
export function buildJobsAndExecutorsFigure(isPlaced: boolean): MesosDesignFigure {
  const placed = placeExampleJobs()
  const nodes = isPlaced ? placed : placed.map(({ name }) => ({ name, executors: [], tasks: [] }))
  const nodeOf = (task: string) => nodes.find(({ tasks }) => tasks.some(({ name }) => name === task))?.name
  return {
    sentence: isPlaced
      ? 'The framework scheduler chooses a node for each task. On each node, an *executor* runs the framework’s tasks.'
      : 'A *framework*, such as Hadoop, manages jobs. A job consists of tasks, and each task runs on one node.',
    panels: [<FrameworkPanel key="framework" isPlaced={isPlaced} />, <ClusterPanel key="cluster" nodes={nodes} />],
    table: {
      titles: ['Task', 'Job', 'Node'],
      rows: EXAMPLE_HADOOP_JOBS.flatMap(({ name, tasks }) =>
        tasks.map((task) => [`Task ${task}`, name, nodeOf(`Task ${task}`) ?? 'not placed yet']),
      ),
    },
  }
}

function TaskBox({ x, y, name, job }: Point & { name: string; job: string }) {
  const className = job === EXAMPLE_HADOOP_JOBS[0].name ? styles.firstJob : styles.secondJob
  return (
    <>
      <rect className={className} x={x} y={y} width={110} height={50} rx={8} />
      <PanelText x={x + 55} y={y + 25} variant="strong" anchor="middle">
        {name}
      </PanelText>
    </>
  )
}

function FrameworkPanel({ isPlaced }: { isPlaced: boolean }) {
  return (
    <>
      <PanelHeading title="Framework: Hadoop" />
      <rect className={styles.box} x={2} y={46} width={540} height={400} rx={14} />
      {EXAMPLE_HADOOP_JOBS.map(({ name, tasks }, row) => (
        <g key={name} transform={`translate(20 ${64 + row * 122})`}>
          <rect className={styles.inner} width={504} height={108} rx={10} />
          <PanelText x={14} y={24} variant="strong">
            {name}
          </PanelText>
          {tasks.map((task, i) => (
            <TaskBox key={task} x={14 + i * 122} y={46} name={`Task ${task}`} job={name} />
          ))}
        </g>
      ))}
      <PanelArrow x={272} y={298} length={40} down />
      <rect className={styles.box} x={20} y={340} width={504} height={88} rx={10} />
      <PanelText x={272} y={369} variant="title" anchor="middle">
        Framework scheduler
      </PanelText>
      <PanelText x={272} y={402} variant="muted" anchor="middle">
        Hadoop calls it the JobTracker
      </PanelText>
      {isPlaced && <PanelArrow x={524} y={384} length={90} toNextPanel />}
    </>
  )
}

function ClusterPanel({ nodes }: { nodes: readonly NodeWithExecutors[] }) {
  return (
    <>
      <PanelHeading title="Cluster" />
      {nodes.map(({ name, executors, tasks }, i) => (
        <g key={name} transform={`translate(${2 + (i % 2) * 306} ${46 + Math.floor(i / 2) * 208})`}>
          <rect className={styles.box} width={290} height={192} rx={14} />
          <PanelText x={16} y={28} variant="strong">
            Node {name}
          </PanelText>
          {executors.length > 0 && (
            <>
              <rect className={styles.marked} x={14} y={56} width={262} height={122} rx={10} />
              <PanelText x={28} y={82}>
                {executors.join(', ')} executor
              </PanelText>
            </>
          )}
          {tasks.map((task, slot) => (
            <TaskBox key={task.name} x={28 + slot * 124} y={112} {...task} />
          ))}
        </g>
      ))}
    </>
  )
}
