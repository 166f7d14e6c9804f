import { sum } from 'd3-array'
import type { ReactNode } from 'react'
import { createCrossMarkSvgPath, type PixelRect, type Point } from '../../../scene/graphics/geometry.ts'
import { paintLine, paintShape, TONES } from '../../../scene/graphics/tones.ts'
import { SmallFigureText } from '../../../ui/marks/FigureText.tsx'
import { LabeledBox } from '../../../ui/marks/LabeledBox.tsx'
import {
  type FieldValueLine,
  fontOfField,
  measureCardText,
  NODE_CARD_SIZES,
  OLD_TO_NEW_VALUE_ARROW,
} from '../layout/cardLines.ts'
import { LOST_FIELD_TEXT, type NodeCard, type NodeCardField } from '../model/nodeCards.ts'
import { type ColoredWord, splitAtColoredWords, styleOfValueColor, type ValueColors } from '../model/valueColors.ts'
import styles from './figure.module.css'

/** These values are drawn in gray, so that the fields with content are easier to find. */
const EMPTY_VALUES = ['null', 'undefined', '{}', '[]', "''", 'none', 'unknown']
/** A tooltip shortens longer values, so that it does not cover the figure. The State pane shows the whole value. */
const MAX_TOOLTIP_CHARACTERS = 600

const ICON_PAINT = { ...paintLine('muted', 1.2), strokeLinecap: 'round' } as const

export const paintNodeCard = ({ isDown, isActive }: Partial<NodeCard>) =>
  isActive ? paintShape('strong', 2) : { ...paintLine(isDown ? 'failed' : 'faint'), fill: TONES.faint.tint }

/** Draws a node's name in its circle, which is stretched to a capsule if the name is long. */
export function NodeNameCapsule({
  card: { node, isDown, isActive },
  box,
  size,
}: {
  card: NodeCard
  box: PixelRect
  size: number
}) {
  const shape = isActive ? paintShape('strong', 2.25) : paintShape(isDown ? 'failed' : 'muted', 1.5)
  return (
    <LabeledBox
      box={box}
      shape={shape}
      text={node}
      width={box.width - 4}
      size={size}
      weight={650}
      tone={isDown ? 'failed' : 'strong'}
    />
  )
}

export const CrashCross = ({ at, reach }: { at: Point; reach: number }) => (
  <path d={createCrossMarkSvgPath(at, reach)} {...paintLine('failed', 1.75)} strokeLinecap="round" />
)

/** Draws the symbol of a storage disk, centered on (x, y). */
export const DurableFieldIcon = ({ x, y }: Point) => (
  <path
    {...ICON_PAINT}
    d={`M${x - 4.5} ${y - 3.5}a4.5 1.8 0 0 0 9 0a4.5 1.8 0 0 0-9 0v7a4.5 1.8 0 0 0 9 0v-7m0 3.5a4.5 1.8 0 0 1-9 0`}
  />
)

/** Draws a clock, centered on (x, y). */
export const RunningTimerIcon = ({ x, y }: Point) => (
  <path {...ICON_PAINT} d={`M${x - 5.5} ${y}a5.5 5.5 0 0 0 11 0a5.5 5.5 0 0 0-11 0m5.5-3v3l2 1.5`} />
)

interface FieldRowProps {
  field: NodeCardField
  /** The area that is shaded if the step has changed the field. */
  rect: PixelRect
  children: ReactNode
}

/** Wraps the text of a field with its tooltip and its highlight. */
export function FieldRow({ field: { name, value, oldValue, isDurable, isLost }, rect, children }: FieldRowProps) {
  const shorten = (text: string) =>
    text.length > MAX_TOOLTIP_CHARACTERS ? `${text.slice(0, MAX_TOOLTIP_CHARACTERS)}…` : text
  const change = oldValue === undefined ? '' : shorten(oldValue) + OLD_TO_NEW_VALUE_ARROW
  return (
    <g data-field={name}>
      <title>{`${name}${isDurable ? ' (durable)' : ''}: ${isLost ? LOST_FIELD_TEXT : change + shorten(value)}`}</title>
      {change && <ChangedFieldHighlight {...rect} />}
      {children}
    </g>
  )
}

/** A part of a line of text. A part with a color is a chip. */
interface ValuePart extends ColoredWord {
  readonly age?: 'old' | 'new'
  readonly width: number
}

function splitIntoParts(
  field: NodeCardField,
  { oldText, text = '' }: FieldValueLine,
  colors: ValueColors,
): ValuePart[] {
  const split = (value: string, age?: 'old' | 'new') =>
    splitAtColoredWords(value, field.isWorded ? colors : undefined).map((part) => ({ ...part, age }))
  const parts = [
    ...(oldText === undefined ? [] : [...split(oldText, 'old'), { text: OLD_TO_NEW_VALUE_ARROW }]),
    ...split(text, field.oldValue === undefined ? undefined : 'new'),
  ]
  return parts.map((part: Omit<ValuePart, 'width'>) => ({
    ...part,
    width: measureCardText(part.text, fontOfField(field)) + (part.color ? 2 * NODE_CARD_SIZES.chipPadding : 0),
  }))
}

export const measureFieldValueLineWidth = (field: NodeCardField, line: FieldValueLine, colors: ValueColors): number =>
  sum(splitIntoParts(field, line, colors), ({ width }) => width)

interface FieldValueProps extends Point {
  field: NodeCardField
  line: FieldValueLine
  colors?: ValueColors
}

/** Draws one line of a value. The line ends at `x`, and is centered on `y`. */
export function FieldValueText({ field, line, colors, x, y }: FieldValueProps) {
  const parts = splitIntoParts(field, line, colors)
  return parts.map(({ text, color, age, width }, i) => {
    const right = x - sum(parts.slice(i + 1), (part) => part.width)
    const isFaint = age === 'old' || EMPTY_VALUES.includes(text)
    return (
      <g key={`${i} ${color}`} className={color && styles.chip} style={styleOfValueColor(color)} data-age={age}>
        {color && <rect x={right - width} y={y - 9} width={width} height={18} rx={4} />}
        <SmallFigureText
          x={right - (color ? width / 2 : measureCardText(/ *$/.exec(text)?.[0] ?? '', fontOfField(field)))}
          y={y}
          text={text.trim()}
          anchor={color ? 'middle' : 'end'}
          font={field.isLost ? 'ui' : fontOfField(field)}
          tone={field.isLost ? 'failed' : isFaint ? 'muted' : 'strong'}
          weight={field.isLost || isFaint ? 400 : 600}
          data-value-is={age}
        />
        {/* Strike out the old value, except for an empty list or object, which the line would make unreadable. */}
        {age === 'old' && !['[]', '{}'].includes(text) && (
          <path {...paintLine('muted')} d={`M${right} ${y}h${-width}`} />
        )}
      </g>
    )
  })
}

/** Shades the lines of a field that the step has changed. */
export const ChangedFieldHighlight = (rect: PixelRect) => (
  <>
    <rect fill={TONES.changed.tint} {...rect} rx={3} />
    <path {...paintLine('changed', 1.5)} d={`M${rect.x} ${rect.y + rect.height - 0.75}h${rect.width}`} />
  </>
)
