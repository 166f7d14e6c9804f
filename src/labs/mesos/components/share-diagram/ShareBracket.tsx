import { sum } from 'd3-array'
import { findByKind } from '../../../../engine/text/collections.ts'
import { formatWithSeparators } from '../../../../engine/text/plural.ts'
import { formatResourceShare, RESOURCE_LABELS } from '../../../../protocols/mesos/resources.ts'
import { firstTextThatFits } from '../../../../scene/graphics/firstTextThatFits.ts'
import { estimateTextWidth } from '../../../../scene/graphics/fitText.ts'
import { clamp } from '../../../../scene/graphics/geometry.ts'
import { FigureText } from '../../../../ui/marks/FigureText.tsx'
import type { DominantShareDiagramLayout, ShareDiagramRow } from '../../layout/dominantShareDiagram.ts'
import { getFrameworkColors } from '../../model/frameworkStyle.ts'
import { formatAmountInWords } from '../../text.ts'
import { MesosHighlightedText, MesosMovingShapes } from '../figureParts.tsx'

/** Measures a framework's share from the left edge of the bars. */
export function ShareBracket({ row, diagram }: { row: ShareDiagramRow; diagram: DominantShareDiagramLayout }) {
  const { framework, box, side } = row
  const { name, identity, kind, held, addends, fraction, fractionBefore, weight } = framework
  const { ink, tint } = getFrameworkColors(identity)
  const depth = box.height * 0.68
  // The width of a bar is 100% of one resource, or the largest possible sum: 100% of every resource.
  const scale = box.width / (addends?.length || 1)
  const length = fraction * scale
  const capacity = findByKind(diagram.bars, kind)?.capacity ?? 0
  const parts =
    addends?.map(formatResourceShare).join(' + ') ??
    `${formatWithSeparators(held)} of ${formatAmountInWords(kind, capacity)}`
  const amount = `${parts}${weight === 1 ? '' : `, weight ${weight}`}`
  const areAllLong = diagram.brackets.every((one) => one.framework.fraction * scale > 300)
  const labelSize = box.height > 60 && areAllLong ? 17 : box.height > 50 && box.width > 600 ? 15 : 13
  const measure = `${name}’s ${diagram.measure}`
  const labels = [
    `${measure}: ${amount}`,
    ...(addends ? [] : [`${name}’s share: ${amount}`]),
    `${name}: ${amount}`,
    amount,
  ]
  const label = firstTextThatFits(labels, length - (length > 0.8 * box.width ? 70 : 6), labelSize) ?? ''

  const percent = formatResourceShare(fraction)
  const percentX = length + 16
  // Beside a long bracket, a slightly smaller number compares better with the others than a small one inside the band.
  const fullSize = clamp(Math.min(box.height / 2, box.width / 12), 16, 44)
  const size = clamp(
    Math.floor((box.width - percentX) / estimateTextWidth(percent, 1)),
    Math.max(16, 0.65 * fullSize),
    fullSize,
  )
  const percentWidth = estimateTextWidth(percent, size)
  const isInside = percentX + percentWidth > box.width
  const verdictX = percentX + percentWidth + 14
  const verdictSize = clamp(size / 2, 14, 20)
  const isEqualityShown =
    diagram.isEqual &&
    row === diagram.brackets[0] &&
    diagram.brackets.every((one) => one.framework.verdict.length === 0)
  const verdicts = isEqualityShown
    ? [`The ${diagram.measure}s are equal`, 'The shares are equal', 'equal']
    : framework.verdict
  const verdict = firstTextThatFits(verdicts, box.width - verdictX - 16, verdictSize)
  const during = fraction > 0 && fraction !== fractionBefore && 'changing'
  const labelY = (-side * (depth + 2)) / 2
  const shares = diagram.isDominantShare && weight === 1 && fraction > 0 ? describeShares(row, diagram) : []
  // Beside the percentages, the calculation would crowd their comparison, so it goes into the band if it fits.
  const sharesInBand = depth >= 52 && label ? firstTextThatFits(shares, length - (isInside ? 120 : 16), 14) : ''
  const labelX = (length - (isInside ? 56 : 0)) / 2
  const tick = Math.min(8, box.height / 9)
  return (
    <g
      data-dominant-share={name}
      transform={`translate(${box.x} ${side > 0 ? box.y + depth : box.y + box.height - depth})`}
    >
      <MesosMovingShapes during={during} stretch={during ? fractionBefore / fraction : 1}>
        <rect
          x={2}
          y={side > 0 ? -depth : 2}
          width={Math.max(0, length - 4)}
          height={depth - 2}
          fill={addends ? 'none' : tint}
          opacity={0.6}
        />
        <path
          d={`M3 ${-tick}V${tick}M3 0H${Math.max(3, length - 3)}m0 ${-tick}V${tick}`}
          fill="none"
          stroke={ink}
          strokeWidth={box.height > 50 ? 4 : 2.5}
          strokeLinecap="round"
          vectorEffect="non-scaling-stroke"
        />
      </MesosMovingShapes>
      {/* The shared styles hide the new values until the bracket has grown. */}
      <g data-sent-now={during !== false}>
        <FigureText
          x={labelX}
          anchor="middle"
          y={labelY - (sharesInBand ? 10 : 0)}
          text={label}
          size={labelSize}
          hasBoldPrefix
          fill={ink}
        />
        {isInside ? (
          <FigureText
            x={length - 10}
            y={labelY}
            text={percent}
            size={Math.min(size, 20)}
            fill={ink}
            anchor="end"
            weight={650}
          />
        ) : (
          <FigureText x={percentX} y={0} text={percent} size={size} fill={ink} weight={650} />
        )}
        {sharesInBand && (
          <FigureText x={labelX} y={labelY + 12} anchor="middle" text={sharesInBand} size={14} fill={ink} />
        )}
        {!sharesInBand && shares.length > 0 && depth - size / 2 >= 26 && (
          <FigureText
            x={percentX + 2}
            y={-side * (size / 2 + 12)}
            text={shares}
            width={box.width - percentX}
            fill={ink}
          />
        )}
        {(!label || label === amount) && !verdict && (
          <FigureText
            x={verdictX}
            y={0}
            text={[`is ${measure}`, name]}
            width={box.width - verdictX}
            size={labelSize}
            fill={ink}
          />
        )}
      </g>
      {verdict && (
        <g
          data-picked={!isEqualityShown}
          data-sent-now={
            isEqualityShown && diagram.brackets.some(({ framework: one }) => one.fraction !== one.fractionBefore)
          }
        >
          <MesosHighlightedText
            x={verdictX + 8}
            y={0}
            text={verdict}
            size={verdictSize}
            padding={0.4 * verdictSize}
            weight={600}
            tone="strong"
          />
        </g>
      )}
    </g>
  )
}

/** Lists a framework's share of each resource, which shows why one of them is called dominant. */
function describeShares({ framework }: ShareDiagramRow, { bars }: DominantShareDiagramLayout): string[] {
  const shares = bars.map(({ kind, slots, box }) => {
    const length = sum(slots, (slot) =>
      slot.identity === framework.identity && slot.state !== 'next' ? slot.box.width : 0,
    )
    return `${RESOURCE_LABELS[kind]} ${formatResourceShare(length / box.width)}`
  })
  return shares.length > 1 ? [`max(${shares.join(', ')})`] : []
}
