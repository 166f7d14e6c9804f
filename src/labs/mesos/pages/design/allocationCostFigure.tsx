import { max, ticks } from 'd3-array'
import { formatWithSeparators } from '../../../../engine/text/plural.ts'
import {
  countFrameworkComparisonsPerRound,
  type FrameworkComparisonsPerRound,
  SCALABILITY_FIGURE_FRAMEWORK_COUNT,
} from '../../../../page-models/mesos/design/allocationCost.ts'
import { paintLine } from '../../../../scene/graphics/tones.ts'
import { FigureText } from '../../../../ui/marks/FigureText.tsx'
import { type MesosDesignFigure, PANEL_TEXT, PanelAxis, PanelGridLine, PanelHeading } from './panel.tsx'

const [RIGHT, TOP, BOTTOM] = [556, 92, 384]

/** Shows how the work of one allocation round grows with the cluster (CS162 slide 53). */
export function buildAllocationCostFigure(): MesosDesignFigure {
  const costs = countFrameworkComparisonsPerRound()
  const largest = costs.at(-1) as FrameworkComparisonsPerRound
  return {
    sentence: `To allocate a node, Mesos compares the shares of two frameworks about *${Math.round(largest.perNode)} times*, even in a cluster of ${formatWithSeparators(largest.nodes)} nodes.`,
    panels: [
      <CostPanel key="total" title="Work to allocate every node" costs={costs} field="comparisons" left={96} />,
      <CostPanel key="each" title="Work per node" costs={costs} field="perNode" left={36} />,
    ],
    table: {
      titles: ['Nodes', 'Comparisons', 'Comparisons per node'],
      rows: costs.map(({ nodes, comparisons, perNode }) => [
        formatWithSeparators(nodes),
        formatWithSeparators(comparisons),
        perNode.toFixed(2),
      ]),
    },
  }
}

interface CostPanelProps {
  title: string
  costs: readonly FrameworkComparisonsPerRound[]
  field: 'comparisons' | 'perNode'
  /** The space for the labels of the y axis. */
  left: number
}

function CostPanel({ title, costs, field, left }: CostPanelProps) {
  const maxNodes = max(costs, ({ nodes }) => nodes) ?? 1
  const maxCost = 1.25 * (max(costs, (cost) => cost[field]) ?? 1)
  const xOf = (nodes: number) => left + (nodes / maxNodes) * (RIGHT - left)
  const yOf = (cost: number) => BOTTOM - (cost / maxCost) * (BOTTOM - TOP)
  return (
    <>
      <PanelHeading title={title} subtitle={`Comparisons among ${SCALABILITY_FIGURE_FRAMEWORK_COUNT} frameworks`} />
      {ticks(0, maxCost, 5).map((tick) => (
        <PanelGridLine key={tick} from={left} to={RIGHT} y={yOf(tick)} label={formatWithSeparators(tick)} />
      ))}
      <path
        {...paintLine('message', 4)}
        d={`M${costs.map((cost) => `${xOf(cost.nodes)} ${yOf(cost[field])}`).join('L')}`}
      />
      {costs.map((cost) => (
        <circle key={cost.nodes} fill="var(--msg)" cx={xOf(cost.nodes)} cy={yOf(cost[field])} r={7} />
      ))}
      <PanelAxis ticks={ticks(0, maxNodes, 5)} xOf={xOf} y={BOTTOM} format={formatWithSeparators} />
      <FigureText
        {...PANEL_TEXT.plain}
        x={(left + RIGHT) / 2}
        y={BOTTOM + 52}
        anchor="middle"
        text="Nodes in the cluster"
      />
    </>
  )
}
