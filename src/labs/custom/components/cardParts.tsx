import type { Point } from '../../../scene/graphics/geometry.ts'
import { type FieldValueLine, measureCardText, OLD_TO_NEW_VALUE_ARROW } from '../layout/cardLines.ts'
import { LOST_FIELD_TEXT, type NodeCardField } from '../model/nodeCards.ts'
import styles from './figure.module.css'

/** These values are drawn in gray, so that the fields with content are easier to find. */
const EMPTY_VALUES = ['null', 'undefined', '{}', '[]', "''"]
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

export function FieldTooltip({ field: { name, value, oldValue, isDurable, isLost } }: { field: NodeCardField }) {
  const shorten = (text: string) =>
    text.length > MAX_TOOLTIP_CHARACTERS ? `${text.slice(0, MAX_TOOLTIP_CHARACTERS)}…` : text
  const change = oldValue === undefined ? '' : shorten(oldValue) + OLD_TO_NEW_VALUE_ARROW
  return (
    <title>{`${name}${isDurable ? ' (durable)' : ''}: ${isLost ? LOST_FIELD_TEXT : change + shorten(value)}`}</title>
  )
}

export const measureFieldValueLineWidth = ({ oldText, text = '' }: FieldValueLine): number =>
  measureCardText(oldText === undefined ? text : (oldText + OLD_TO_NEW_VALUE_ARROW + text).trimEnd())

/** Draws one line of a value. The line ends at `x`, and is centered on `y`. */
export function FieldValueText({ field, line, x, y }: { field: NodeCardField; line: FieldValueLine } & Point) {
  const { oldText, text = '' } = line
  const width = measureFieldValueLineWidth(line)
  const isChanged = field.oldValue !== undefined
  const tone = field.isLost
    ? styles.failed
    : !isChanged && EMPTY_VALUES.includes(text)
      ? styles.emptyValue
      : styles.value
  return (
    <>
      {isChanged && (
        <>
          <rect className={styles.highlight} x={x - width - 4} y={y - 8.5} width={width + 8} height={17} rx={3} />
          <path className={styles.underline} d={`M${x - width - 3} ${y + 8}h${width + 6}`} />
        </>
      )}
      <text className={tone} x={x} y={y + 4.5} textAnchor="end">
        {oldText !== undefined && (
          <tspan className={styles.oldValue}>
            <tspan data-value-is="old">{oldText}</tspan>
            {text === '' ? OLD_TO_NEW_VALUE_ARROW.trimEnd() : OLD_TO_NEW_VALUE_ARROW}
          </tspan>
        )}
        <tspan data-value-is={isChanged && text !== '' ? 'new' : undefined}>{text}</tspan>
      </text>
      {/* Strike out the old value, except for an empty list or object, which the line would make unreadable. */}
      {oldText !== undefined && !['[]', '{}'].includes(oldText) && (
        <path className={styles.strike} d={`M${x - width} ${y}h${measureCardText(oldText)}`} />
      )}
    </>
  )
}
