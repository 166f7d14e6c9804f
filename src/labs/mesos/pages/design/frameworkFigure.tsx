import {
  EXAMPLE_HADOOP_JOBS,
  type NodeWithExecutors,
  placeExampleJobs,
} from '../../../../page-models/mesos/design/frameworkModel.ts'
import type { Point } from '../../../../scene/graphics/geometry.ts'
import { FigureArrow } from '../../../../ui/marks/FigureArrow.tsx'
import { FigureText } from '../../../../ui/marks/FigureText.tsx'
import { type MesosDesignFigure, PANEL_TEXT, PanelBox, PanelHeading, straightPanelPath } from './panel.tsx'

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
  const look = job === EXAMPLE_HADOOP_JOBS[0].name ? 'firstJob' : 'secondJob'
  return <PanelBox x={x} y={y} width={110} height={50} look={look} label={name} />
}

function FrameworkPanel({ isPlaced }: { isPlaced: boolean }) {
  return (
    <>
      <PanelHeading title="Framework: Hadoop" />
      <PanelBox x={2} y={46} width={540} height={400} />
      {EXAMPLE_HADOOP_JOBS.map(({ name, tasks }, row) => (
        <g key={name} transform={`translate(20 ${64 + row * 122})`}>
          <PanelBox look="inner" width={504} height={108} />
          <FigureText {...PANEL_TEXT.strong} x={14} y={24} text={name} />
          {tasks.map((task, i) => (
            <TaskBox key={task} x={14 + i * 122} y={46} name={`Task ${task}`} job={name} />
          ))}
        </g>
      ))}
      <FigureArrow path={straightPanelPath(272, 298, 40, 'down')} width={2.5} />
      <PanelBox
        x={20}
        y={340}
        width={504}
        height={88}
        title="Framework scheduler"
        note="Hadoop calls it the JobTracker"
      />
      {isPlaced && <FigureArrow path={straightPanelPath(524, 384, 90)} width={2.5} data-to-next-panel />}
    </>
  )
}

function ClusterPanel({ nodes }: { nodes: readonly NodeWithExecutors[] }) {
  return (
    <>
      <PanelHeading title="Cluster" />
      {nodes.map(({ name, executors, tasks }, i) => (
        <g key={name} transform={`translate(${2 + (i % 2) * 306} ${46 + Math.floor(i / 2) * 208})`}>
          <PanelBox width={290} height={192} />
          <FigureText {...PANEL_TEXT.strong} x={16} y={28} text={`Node ${name}`} />
          {executors.length > 0 && (
            <>
              <PanelBox look="marked" x={14} y={56} width={262} height={122} />
              <FigureText {...PANEL_TEXT.plain} x={28} y={82} text={`${executors.join(', ')} executor`} />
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
