import { type PixelRect, padRect } from '../../../scene/graphics/geometry.ts'
import { paintLine, TONES } from '../../../scene/graphics/tones.ts'
import { SmallFigureText } from '../../../ui/marks/FigureText.tsx'
import { chooseVisibleFields, fitFieldValueIntoLine, fontOfField, measureCardText } from '../layout/cardLines.ts'
import {
  type CustomNodeBox,
  getNodeBoxRect,
  NODE_CAPTION_LINE_HEIGHT,
  NODE_NAME_FONT_SIZE,
} from '../layout/nodeBoxes.ts'
import type { NodeCard } from '../model/nodeCards.ts'
import type { ValueColors } from '../model/valueColors.ts'
import { CrashCross, FieldRow, FieldValueText, measureFieldValueLineWidth, NodeNameCapsule } from './cardParts.tsx'

/** Draws the circle of a node that has no card. */
export function CustomNodeShape({ box, card, isChosen }: { box: CustomNodeBox; card: NodeCard; isChosen?: boolean }) {
  const { node, x, y, width, radius } = box
  const rect = getNodeBoxRect(box)
  const badge = { x: x + width / 2 - radius * 0.2, y: y - radius * 0.7 }
  return (
    <g>
      <title>{`${node} ${card.downtime || (card.status?.[0] ?? '')}`}</title>
      {isChosen && <rect {...padRect(rect, 4.5)} rx={radius + 4.5} {...paintLine('strong', 2)} />}
      <NodeNameCapsule card={card} box={rect} size={radius < 16 ? 13 : NODE_NAME_FONT_SIZE} />
      {card.isDown && (
        <>
          <circle cx={badge.x} cy={badge.y} r={8} {...paintLine('failed', 1.5)} fill={TONES.strong.tint} />
          <CrashCross at={badge} reach={3} />
        </>
      )}
    </g>
  )
}

/** Draws a few fields below a node that has no card. A field's name is left out if its value needs the space. */
export function NodeStateCaption({ card, rect, colors }: { card: NodeCard; rect: PixelRect; colors: ValueColors }) {
  const fields = chooseVisibleFields(
    card.fields.filter(({ isLost }) => !isLost),
    rect.height / NODE_CAPTION_LINE_HEIGHT,
  )
  return fields.map((field, index) => {
    const nameWidth = measureCardText(`${field.name} `, fontOfField(field))
    const hasName = nameWidth + Math.min(measureCardText(field.value), 40) <= rect.width
    const indent = hasName ? nameWidth : 0
    const line = fitFieldValueIntoLine(field, rect.width - indent)
    const width = measureFieldValueLineWidth(field, line, colors) + indent
    const left = rect.x + (rect.width - width) / 2
    const y = rect.y + (index + 0.5) * NODE_CAPTION_LINE_HEIGHT
    return (
      <FieldRow key={field.name} field={field} rect={{ x: left - 3, y: y - 8.5, width: width + 6, height: 17 }}>
        {hasName && <SmallFigureText x={left} y={y} text={field.name} font={fontOfField(field)} />}
        <FieldValueText field={field} line={line} colors={colors} x={left + width} y={y} />
      </FieldRow>
    )
  })
}
