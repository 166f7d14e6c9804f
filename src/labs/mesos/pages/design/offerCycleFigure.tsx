import { CPUS_IN_EXAMPLE_CLUSTER, getStatusBeforeOffer } from '../../../../page-models/mesos/design/partitionModel.ts'
import { formatResourceShare } from '../../../../protocols/mesos/resources.ts'
import { type Point, rectCenteredAt } from '../../../../scene/graphics/geometry.ts'
import { FigureArrow } from '../../../../ui/marks/FigureArrow.tsx'
import { FigureText } from '../../../../ui/marks/FigureText.tsx'
import { LabeledBox } from '../../../../ui/marks/LabeledBox.tsx'
import {
  type MesosDesignFigure,
  PANEL_PAINT,
  PANEL_TEXT,
  PanelBox,
  PanelLegendItem,
  PanelNode,
  straightPanelPath,
} from './panel.tsx'

/** Each step has a title and two lines. */
const STEPS = [
  [
    'Agents report their free resources',
    'No machine belongs to one framework.',
    'The reports also restore a crashed master’s list.',
  ],
  [
    'The master picks a framework',
    'DRF serves the lowest dominant share.',
    'With our small tasks, nobody lost by sharing.',
  ],
  [
    'The framework picks the agents',
    'It launches tasks by its own rule, or declines.',
    'A timeout withdraws an unanswered offer.',
  ],
  [
    'Tasks run until they end, so others wait',
    'Short tasks free their CPUs sooner. A minimum',
    'offer size saves up CPUs for large tasks.',
  ],
] as const

function StepNumber({ x, y, step }: Point & { step: number }) {
  return <LabeledBox {...PANEL_TEXT.strong} box={rectCenteredAt({ x, y }, 34)} shape={PANEL_PAINT.marked} text={step} />
}

function NumberedLabel({ x, y, step, text }: Point & { step: number; text: string }) {
  return (
    <>
      <StepNumber {...{ x, y, step }} />
      <FigureText {...PANEL_TEXT.muted} x={x + 25} y={y} text={text} />
    </>
  )
}

/** Sums up Mesos: the path of the resources on the left, and the rule of each numbered step on the right. */
export function buildOfferCycleFigure(): MesosDesignFigure {
  const { nodes, running, idle, next } = getStatusBeforeOffer()
  const frameworks = Object.entries(running).sort(([a], [b]) => Number(a === next) - Number(b === next))
  const cycle = (
    <g key="cycle">
      <PanelBox x={2} y={2} width={240} height={200} title="Master" note={`${idle} CPUs are free`} />
      {frameworks.map(([name, cpus], i) => (
        <g key={name} transform={`translate(410 ${2 + 84 * i})`}>
          <PanelBox look={i ? 'marked' : 'box'} width={170} height={i ? 116 : 74} />
          <PanelLegendItem x={16} y={i ? 44 : 23} name={name} />
          <FigureText
            {...PANEL_TEXT.muted}
            x={16}
            y={i ? 74 : 53}
            text={`share ${formatResourceShare(cpus / CPUS_IN_EXAMPLE_CLUSTER)}`}
          />
        </g>
      ))}
      <NumberedLabel x={284} y={102} step={2} text="offer" />
      <FigureArrow path={straightPanelPath(250, 130, 158)} width={2.5} />
      <g transform="translate(402 164) scale(-1 1)">
        <FigureArrow path={straightPanelPath(0, 0, 152)} width={2.5} />
      </g>
      <NumberedLabel x={284} y={192} step={3} text="tasks" />
      <FigureArrow path={straightPanelPath(20, 306, 96, 'up')} width={2.5} />
      <NumberedLabel x={50} y={260} step={1} text="reports" />
      <FigureArrow path={straightPanelPath(210, 210, 96, 'down')} width={2.5} />
      <NumberedLabel x={240} y={260} step={4} text="tasks start on the agents" />
      {nodes.map(({ name, tasks }, i) => (
        <PanelNode key={name} x={2 + i * 148} y={314} tasks={tasks} />
      ))}
    </g>
  )
  const rules = STEPS.map(([title, ...lines], i) => (
    <g key={title} transform={`translate(0 ${22 + 116 * i})`}>
      <StepNumber x={20} y={0} step={i + 1} />
      <FigureText {...PANEL_TEXT.strong} x={52} y={0} text={title} />
      {lines.map((line, row) => (
        <FigureText key={line} {...PANEL_TEXT.muted} x={52} y={32 + 28 * row} text={line} />
      ))}
    </g>
  ))
  return {
    sentence: 'The master decides *which framework* gets resources, and the framework decides how to use them.',
    panels: [cycle, rules],
    table: { titles: ['Step', 'Rule'], rows: STEPS.map(([title, ...lines]) => [title, lines.join(' ')]) },
  }
}
