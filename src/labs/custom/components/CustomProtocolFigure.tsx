import { estimateTextWidth, wrapText } from '../../../scene/graphics/fitText.ts'
import { formatSvgPoint, rectCenter } from '../../../scene/graphics/geometry.ts'
import { paintLine, TONES } from '../../../scene/graphics/tones.ts'
import { SmallFigureText } from '../../../ui/marks/FigureText.tsx'
import type { CustomProtocolScene } from '../scene.ts'
import { CustomNodeShape, NodeStateCaption } from './CustomNodeShape.tsx'
import { DurableFieldIcon } from './cardParts.tsx'
import { NodeStateCard } from './NodeStateCard.tsx'
import { StepMarks } from './StepMarks.tsx'

export const CUSTOM_PARTITION_PAINT = { ...paintLine('failed', 1.75), strokeDasharray: '7 5' }

const DURABLE_HINT = 'durable: survives a crash'

/**
 * Shows one line below the figure: an error in the view, the violated invariants, the network partition, or else the
 * meaning of the icon for durable fields.
 */
function FigureNote({ layout: { note: rect }, marks, warning, isViolated, hasDurableIcons }: CustomProtocolScene) {
  const { x, y } = rectCenter(rect)
  if (warning)
    return (
      <text
        fill={TONES.failed.ink}
        fontWeight={600}
        textAnchor="middle"
        data-violated-invariants={isViolated || undefined}
        data-view-error={marks.viewError && true}
      >
        <title>{warning}</title>
        {wrapText(warning, rect.width - 8, 13, 2).map((line, index, lines) => (
          <tspan key={index} x={x} y={lines.length === 1 ? y + 5 : y - 3 + 14 * index}>
            {index === 0 ? line : ` ${line}`}
          </tspan>
        ))}
      </text>
    )
  if (!hasDurableIcons) return null
  const left = x - estimateTextWidth(DURABLE_HINT, 13) / 2
  return (
    <>
      <DurableFieldIcon x={left - 1} y={y} />
      <SmallFigureText x={left + 10} y={y} text={DURABLE_HINT} />
    </>
  )
}

/** The part of the figure that does not move during a step. */
export function CustomProtocolFigure(scene: CustomProtocolScene) {
  const { layout, nodes, selectedCard, border, colors } = scene
  return (
    <>
      <StepMarks {...scene} />
      {border.length > 0 && (
        <path
          d={border.map((edge) => `M${edge.map(formatSvgPoint).join('L')}`).join('')}
          {...CUSTOM_PARTITION_PAINT}
          data-cut
        />
      )}
      {nodes.map(({ box, ...node }) => (
        <g key={box.node} cursor="pointer" data-node={box.node}>
          {box.card ? (
            <NodeStateCard {...node} rect={box.card} colors={colors} spacing={layout.spacing} />
          ) : (
            <CustomNodeShape {...node} box={box} />
          )}
          {box.caption && <NodeStateCaption card={node.card} rect={box.caption} colors={colors} />}
        </g>
      ))}
      {layout.selectedCard && selectedCard && (
        <g cursor="pointer" data-node={selectedCard.node}>
          <NodeStateCard card={selectedCard} rect={layout.selectedCard} colors={colors} />
        </g>
      )}
      <FigureNote {...scene} />
    </>
  )
}
