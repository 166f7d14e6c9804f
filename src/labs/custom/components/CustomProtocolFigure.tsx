import { estimateTextWidth, wrapText } from '../../../scene/graphics/fitText.ts'
import { formatSvgPoint, rectCenter } from '../../../scene/graphics/geometry.ts'
import type { StageState } from '../../../ui/stage/useStage.ts'
import type { CustomProtocolFigureLayout } from '../layout/nodeBoxes.ts'
import { layOutNetworkPartitionBorder } from '../layout/partitionLayout.ts'
import type { CustomStepMarks } from '../layout/stepMarks.ts'
import type { NodeCard } from '../model/nodeCards.ts'
import type { CustomProtocolViewModel } from '../model/useCustomProtocolViewModel.ts'
import { CustomNodeShape, NodeStateCaption } from './CustomNodeShape.tsx'
import { DurableFieldIcon } from './cardParts.tsx'
import styles from './figure.module.css'
import { NodeStateCard } from './NodeStateCard.tsx'
import { StepMarks } from './StepMarks.tsx'

const DURABLE_HINT = 'durable: survives a crash'

/**
 * Shows one line below the figure: an error in the view, the violated invariants, the network partition, or else the
 * meaning of the icon for durable fields.
 */
function FigureNote({ model, layout: { note: rect, nodes, selectedCard }, marks: { viewError } }: CustomFigureProps) {
  const { violatedInvariants, frame, cards } = model
  const { x, y } = rectCenter(rect)
  const isViolated = violatedInvariants.length > 0
  const groups = frame.networkPartition?.map((group) => group.join(', ')).join(' | ')
  const fault = isViolated ? `✕ Violated: ${violatedInvariants.join(', ')}` : groups && `Partition: ${groups}`
  const warning = viewError ? `Error in the view: ${viewError}` : fault
  if (warning)
    return (
      <text
        className={styles.note}
        textAnchor="middle"
        data-violated-invariants={isViolated || undefined}
        data-view-error={viewError && true}
      >
        <title>{warning}</title>
        {wrapText(warning, rect.width - 8, 13, 2).map((line, index, lines) => (
          <tspan key={index} x={x} y={lines.length === 1 ? y + 5 : y - 3 + 14 * index}>
            {index === 0 ? line : ` ${line}`}
          </tspan>
        ))}
      </text>
    )
  if (!cards.some(({ fields }) => fields.some(({ isDurable }) => isDurable)) || !(selectedCard ?? nodes[0]?.card))
    return null
  const left = x - estimateTextWidth(DURABLE_HINT, 13) / 2
  return (
    <>
      <DurableFieldIcon x={left - 1} y={y} />
      <text x={left + 10} y={y + 4.5}>
        {DURABLE_HINT}
      </text>
    </>
  )
}

interface CustomFigureProps {
  model: CustomProtocolViewModel
  layout: CustomProtocolFigureLayout
  marks: CustomStepMarks
}

/** The part of the figure that does not move during a step. */
export function CustomProtocolFigure({
  model,
  layout,
  marks,
  stage: { chosen, selected },
}: CustomFigureProps & { stage: StageState }) {
  const { cards, frame } = model
  const { nodes, selectedCard, spacing } = layout
  const { colors } = model.presented.view
  const border = layOutNetworkPartitionBorder(frame.networkPartition, layout)
  const shown = cards.find(({ node }) => node === selected) ?? cards[0]
  return (
    <>
      <StepMarks marks={marks} colors={colors} />
      {border.length > 0 && (
        <path
          className={styles.partition}
          d={border.map((edge) => `M${edge.map(formatSvgPoint).join('L')}`).join('')}
          data-cut
        />
      )}
      {nodes.map((box) => {
        const card = cards.find(({ node }) => node === box.node) as NodeCard
        return (
          <g key={box.node} className={styles.node} data-node={box.node}>
            {box.card ? (
              <NodeStateCard
                card={card}
                rect={box.card}
                colors={colors}
                spacing={spacing}
                isChosen={box.node === chosen}
              />
            ) : (
              <CustomNodeShape box={box} card={card} isChosen={box.node === chosen} />
            )}
            {box.caption && <NodeStateCaption card={card} rect={box.caption} colors={colors} />}
          </g>
        )
      })}
      {selectedCard && shown && (
        <g data-node={shown.node}>
          <NodeStateCard card={shown} rect={selectedCard} colors={colors} />
        </g>
      )}
      <FigureNote model={model} layout={layout} marks={marks} />
    </>
  )
}
