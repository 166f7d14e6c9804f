import { sum } from 'd3-array'
import type { ReactNode } from 'react'
import type { PixelRect, Point } from '../../../scene/graphics/geometry.ts'
import {
  type FieldValueLine,
  fontOfField,
  measureCardText,
  NODE_CARD_SIZES,
  OLD_TO_NEW_VALUE_ARROW,
} from '../layout/cardLines.ts'
import { LOST_FIELD_TEXT, type NodeCardField } from '../model/nodeCards.ts'
import { type ColoredWord, splitAtColoredWords, styleOfValueColor, type ValueColors } from '../model/valueColors.ts'
import styles from './figure.module.css'

/** These values are drawn in gray, so that the fields with content are easier to find. */
const EMPTY_VALUES = ['null', 'undefined', '{}', '[]', "''", 'none', 'unknown']
/** A tooltip shortens longer values, so that it does not cover the figure. The State pane shows the whole value. */
const MAX_TOOLTIP_CHARACTERS = 600

/** Draws the symbol of a storage disk, centered on (x, y). */
export const DurableFieldIcon = ({ x, y }: Point) => (
  <path
    className={styles.icon}
    d={`M${x - 4.5} ${y - 3.5}a4.5 1.8 0 0 0 9 0a4.5 1.8 0 0 0-9 0v7a4.5 1.8 0 0 0 9 0v-7m0 3.5a4.5 1.8 0 0 1-9 0`}
  />
)

/** Draws a clock, centered on (x, y). */
export const RunningTimerIcon = ({ x, y }: Point) => (
  <path className={styles.icon} d={`M${x - 5.5} ${y}a5.5 5.5 0 0 0 11 0a5.5 5.5 0 0 0-11 0m5.5-3v3l2 1.5`} />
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
    const tone = field.isLost
      ? styles.failed
      : age === 'old' || EMPTY_VALUES.includes(text)
        ? styles.emptyValue
        : styles.value
    return (
      <g key={`${i} ${color}`} className={color && styles.chip} style={styleOfValueColor(color)} data-age={age}>
        {color && <rect x={right - width} y={y - 9} width={width} height={18} rx={4} />}
        <text
          className={`${tone} ${field.isWorded || field.isLost ? '' : styles.code}`}
          x={right - (color ? width / 2 : measureCardText(/ *$/.exec(text)?.[0] ?? '', fontOfField(field)))}
          y={y + 4.5}
          textAnchor={color ? 'middle' : 'end'}
          data-value-is={age}
        >
          {text.trim()}
        </text>
        {/* Strike out the old value, except for an empty list or object, which the line would make unreadable. */}
        {age === 'old' && !['[]', '{}'].includes(text) && (
          <path className={styles.strike} d={`M${right} ${y}h${-width}`} />
        )}
      </g>
    )
  })
}

/** Shades the lines of a field that the step has changed. */
export const ChangedFieldHighlight = (rect: PixelRect) => (
  <>
    <rect className={styles.highlight} {...rect} rx={3} />
    <path className={styles.underline} d={`M${rect.x} ${rect.y + rect.height - 0.75}h${rect.width}`} />
  </>
)
