import { formatCount } from '../../../../engine/text/plural.ts'
import {
  CPUS_IN_EXAMPLE_CLUSTER,
  getTwoFrameworkRun,
  getTwoFrameworkStatusAt,
  type TwoFrameworkRun,
} from '../../../../page-models/mesos/design/partitionModel.ts'
import { FigureArrow } from '../../../../ui/marks/FigureArrow.tsx'
import { FigureText } from '../../../../ui/marks/FigureText.tsx'
import {
  type MesosDesignFigure,
  PANEL_NODE_SIZE,
  PANEL_TEXT,
  PanelBox,
  PanelHeading,
  PanelLegendItem,
  PanelNode,
  straightPanelPath,
} from './panel.tsx'

/**
 * Compares two clusters at one moment: Hadoop and MPI have separate nodes in the first, and share all nodes in the
 * second (CS162 slide 51).
 */
export function buildMultiprogrammingFigure(now_s: number): MesosDesignFigure {
  const [separate, shared] = [getTwoFrameworkRun('MPI', 'static'), getTwoFrameworkRun('MPI', 'mesos')]
  const [left, right] = [getTwoFrameworkStatusAt(separate, now_s), getTwoFrameworkStatusAt(shared, now_s)]
  const listTasks = (tasks: readonly string[] = []) => tasks.join(', ') || 'none'
  return {
    sentence: `Mesos lets several frameworks use the same nodes (*multiprogramming*). At ${now_s} s, ${left.idle} CPUs are idle without Mesos and ${right.idle} with Mesos.`,
    panels: [
      <NodesPanel key="separate" run={separate} now_s={now_s} hasMesos={false} />,
      <NodesPanel key="shared" run={shared} now_s={now_s} hasMesos />,
    ],
    table: {
      titles: ['Node', 'Tasks with uniprogramming', 'Tasks with multiprogramming'],
      rows: left.nodes.map(({ name, tasks }, i) => [name, listTasks(tasks), listTasks(right.nodes[i]?.tasks)]),
    },
  }
}

const [NODE_PITCH, NODE_TOP] = [148, 280]
const nodeX = (index: number) => 2 + index * NODE_PITCH
const widthOfNodes = (count: number) => (count - 1) * NODE_PITCH + PANEL_NODE_SIZE

function NodesPanel({ run, now_s, hasMesos }: { run: TwoFrameworkRun; now_s: number; hasMesos: boolean }) {
  const { nodes, waiting, idle } = getTwoFrameworkStatusAt(run, now_s)
  const arrowTop = hasMesos ? 244 : 160
  return (
    <>
      <PanelHeading
        title={hasMesos ? 'Multiprogramming' : 'Uniprogramming'}
        subtitle={`At ${now_s} s, ${idle} of ${CPUS_IN_EXAMPLE_CLUSTER} CPUs are idle`}
      />
      {run.frameworks.map((name, i) => (
        <g key={name} transform={`translate(${nodeX(2 * i)} 78)`}>
          <PanelBox width={widthOfNodes(2)} height={82} />
          <PanelLegendItem x={16} y={26} name={name} />
          <FigureText {...PANEL_TEXT.muted} x={16} y={58} text={formatCount(waiting[name] ?? 0, 'waiting task')} />
          {hasMesos && <FigureArrow path={straightPanelPath(widthOfNodes(2) / 2, 82, 32, 'down')} width={2.5} />}
        </g>
      ))}
      {hasMesos && (
        <PanelBox look="marked" x={2} y={194} width={widthOfNodes(nodes.length)} height={50} title="Mesos" />
      )}
      {nodes.map(({ name, tasks }, i) => (
        <g key={name} transform={`translate(${nodeX(i)} 0)`}>
          <FigureArrow
            path={straightPanelPath(PANEL_NODE_SIZE / 2, arrowTop, NODE_TOP - arrowTop - 2, 'down')}
            width={2.5}
          />
          <PanelNode x={0} y={NODE_TOP} tasks={tasks} />
          <FigureText
            {...PANEL_TEXT.plain}
            x={PANEL_NODE_SIZE / 2}
            y={NODE_TOP + PANEL_NODE_SIZE + 20}
            anchor="middle"
            text={`Node ${name}`}
          />
        </g>
      ))}
    </>
  )
}
