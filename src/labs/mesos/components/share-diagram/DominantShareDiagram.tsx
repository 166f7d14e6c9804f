import { memo } from 'react'
import { areEqualAsJson } from '../../../../engine/record/difference.ts'
import type { PixelRect } from '../../../../scene/graphics/geometry.ts'
import { FigureText } from '../../../../ui/marks/FigureText.tsx'
import type { DominantShareDiagramLayout } from '../../layout/dominantShareDiagram.ts'
import type { MesosNodeAppearance } from '../../layout/nodeShapes.ts'
import { formatMesosMasterTitle } from '../../text.ts'
import { MESOS_TITLE, MesosBareNode } from '../figureParts.tsx'
import styles from '../MesosFigure.module.css'
import { ResourceShareBar } from './ResourceShareBar.tsx'
import { ShareBracket } from './ShareBracket.tsx'
import { StaticPartitionRow } from './StaticPartitionRow.tsx'
import { WaitingTaskQueue } from './WaitingTaskQueue.tsx'

interface DominantShareDiagramProps {
  diagram: DominantShareDiagramLayout
  /** Undefined if the bars add up several agents. */
  agent: MesosNodeAppearance | undefined
  master: MesosNodeAppearance
}

/** Explains DRF: the shares start on one line, and the framework with the shortest share launches the next task. */
export const DominantShareDiagram = memo(function DominantShareDiagram({
  diagram,
  agent,
  master,
}: DominantShareDiagramProps) {
  const { bars, queues, brackets, partitions, captions, isEqual } = diagram
  const title = formatMesosMasterTitle(master.name)
  // The master's caption is the heading of the brackets, in the style of the bars' headings.
  const isComparing = diagram.ranksByShare && brackets.length > 0 && master.status !== 'down'
  const masterTitles = isComparing ? ['Shares'] : [title, 'Master']
  // Sums have another scale than the bars.
  const maxSum = 100 * (brackets[0]?.framework.addends?.length ?? 0)
  const masterNotes = isComparing
    ? maxSum > 0
      ? [`out of ${maxSum}%`, `of ${maxSum}%`]
      : [title === 'Master' ? 'at the master' : `at ${master.name}`, 'at master']
    : master.status === 'down'
      ? ['crashed']
      : ['makes offers', 'offers']
  // A large 0% would distract from the only real share, unless the master is picking a framework. Under strict
  // priority, the 0% is the lesson.
  const isComparingZero =
    !diagram.ranksByShare ||
    brackets.some(({ framework }) => framework.verdict.length > 0) ||
    brackets.filter(({ framework }) => framework.fraction > 0).length !== 1
  const isRowEmpty = brackets.length === 0 && queues.length > 0 && master.status !== 'down'
  // A task that rises from a queue below the bars must pass in front of the lower bar.
  const isTaskRising = queues.some(({ framework, box }) =>
    bars[0]?.slots.some((slot) => slot.state === 'new' && slot.identity === framework.identity && slot.box.y < box.y),
  )
  return (
    <g data-dominant-shares="" data-equal={isEqual}>
      {diagram.isPeak && bars[0] && (
        <FigureText {...MESOS_TITLE} x={bars[0].box.x} y={bars[0].box.y - 12} text="At the busiest moment" size={15} />
      )}
      {agent && <NodeCaption node={agent} box={captions.agent} />}
      <NodeCaption
        node={master}
        box={captions.master}
        {...(!isRowEmpty && { titles: masterTitles, notes: masterNotes })}
      />
      {brackets.map(
        (row) =>
          (isComparingZero || row.framework.fraction > 0) && (
            <ShareBracket key={row.framework.name} row={row} diagram={diagram} />
          ),
      )}
      {queues.map((row) => (
        <WaitingTaskQueue key={row.framework.name} row={row} diagram={diagram} />
      ))}
      {partitions.map((row) => (
        <StaticPartitionRow key={row.framework.name} row={row} diagram={diagram} />
      ))}
      {(isTaskRising ? bars.toReversed() : bars).map((bar) => (
        <ResourceShareBar key={bar.kind} bar={bar} diagram={diagram} agentName={agent?.name} />
      ))}
    </g>
  )
}, areEqualAsJson)

interface NodeCaptionProps {
  node: MesosNodeAppearance
  box: PixelRect
  titles?: readonly string[]
  notes?: readonly string[]
}

/** The agent and the master are only captions, because the diagram is about the frameworks. */
function NodeCaption({ node, box, titles = [], notes = [] }: NodeCaptionProps) {
  const isDown = node.status === 'down'
  const isWide = box.width > 100
  const shared = { x: box.x + 4, width: box.width - 4, tone: isDown ? 'failed' : 'muted' } as const
  return (
    <MesosBareNode node={node} box={box}>
      <FigureText
        {...shared}
        className={styles.caption}
        y={box.y + (isWide ? 15 : 18)}
        text={titles}
        size={isWide ? 19 : 14}
        weight={650}
        tone={isDown ? 'failed' : 'strong'}
      />
      <FigureText {...shared} y={box.y + (isWide ? 39 : 35)} text={notes} size={isWide ? 14.5 : 13} />
    </MesosBareNode>
  )
}
