import { sort, sum } from 'd3-array'
import { estimateTextWidth, type FigureFont, truncateTextToWidth, wrapText } from '../../../scene/graphics/fitText.ts'
import { LOST_FIELD_TEXT, type NodeCardField } from '../model/nodeCards.ts'

/** The sizes within a node's card, in figure units. `icon` is the width of the icon beside a durable field. */
export const NODE_CARD_SIZES = {
  font: 13,
  line: 19,
  header: 28,
  padding: 10,
  bottom: 5,
  icon: 17,
  gap: 10,
  chipPadding: 6,
} as const

/** One line of a field's value. `oldText` is the value before the step, and `text` is (part of) the current value. */
export interface FieldValueLine {
  readonly oldText?: string
  readonly text?: string
}

export interface NodeCardFieldRow {
  readonly field: NodeCardField
  /** The field's name, shortened if necessary. */
  readonly name: string
  /** The first line is beside the name. The other lines use the whole width of the card. */
  readonly lines: readonly FieldValueLine[]
}

export const OLD_TO_NEW_VALUE_ARROW = ' → '
const MAX_LINES_PER_FIELD = 4
/** An old value is shown only if at least this many of its characters fit. */
const MIN_OLD_CHARACTERS = 4
/** Only this many characters of a value are measured, to save time. No card is large enough to show more. */
const MAX_MEASURED_CHARACTERS = 400

export const fontOfField = ({ isWorded }: NodeCardField): FigureFont => (isWorded ? 'ui' : 'code')

export const measureCardText = (text: string, font: FigureFont = 'code'): number =>
  estimateTextWidth(text.slice(0, MAX_MEASURED_CHARACTERS), NODE_CARD_SIZES.font, font)

export const shortenCardText = (text: string, width: number, font: FigureFont = 'code'): string =>
  truncateTextToWidth(text, width, NODE_CARD_SIZES.font, font)

/** The space that a value keeps free for the padding of a chip. */
const spaceForChip = ({ hasChip }: NodeCardField): number => (hasChip ? 2 * NODE_CARD_SIZES.chipPadding : 0)

const measureName = (name: string, field: NodeCardField): number =>
  measureCardText(name, fontOfField(field)) +
  (field.isDurable ? NODE_CARD_SIZES.icon : 0) +
  NODE_CARD_SIZES.gap +
  spaceForChip(field)

/** Returns the width that a field needs to fit into one line. */
export function measureFieldRowWidth(field: NodeCardField): number {
  const { name, value, oldValue } = field
  const text = oldValue === undefined ? value : oldValue + OLD_TO_NEW_VALUE_ARROW + value
  return (
    measureName(name, field) +
    measureCardText(text, fontOfField(field)) +
    (oldValue === undefined ? 0 : spaceForChip(field))
  )
}

/**
 * Shortens a value by cutting off its end. If that would hide the item that the step changed, cuts off the start too.
 */
function shortenAroundChange(field: NodeCardField, width: number): string {
  const { value, oldValue } = field
  const shortened = shortenCardText(value, width, fontOfField(field))
  if (shortened === value || oldValue === undefined) return shortened
  let same = 0
  while (same < value.length && value[same] === oldValue[same]) same++
  const separator = value.lastIndexOf(', ', same)
  const isChangeVisible = same + MIN_OLD_CHARACTERS < shortened.length
  return isChangeVisible || separator < 0
    ? shortened
    : shortenCardText(`…${value.slice(separator + 1)}`, width, fontOfField(field))
}

/** Fits a value into one line. The new value matters more than the old value, so the old value is shortened first. */
export function fitFieldValueIntoLine(field: NodeCardField, width: number): FieldValueLine {
  const { value, oldValue, isWorded } = field
  const font = fontOfField(field)
  const oldWidth = width - measureCardText(OLD_TO_NEW_VALUE_ARROW + value, font) - spaceForChip(field)
  // Half a phrase would only confuse, so a worded old value is shown whole or not at all.
  const needed = oldValue?.slice(0, isWorded ? undefined : MIN_OLD_CHARACTERS)
  return oldValue !== undefined && oldWidth + 0.1 >= measureCardText(needed ?? '', font)
    ? { oldText: shortenCardText(oldValue, oldWidth + 0.1, font), text: value }
    : { text: shortenAroundChange(field, width) }
}

/** Lays out a field in at most `maxLines` lines. A value that does not fit beside its name goes below the name. */
function layOutFieldRow(field: NodeCardField, width: number, maxLines: number): NodeCardFieldRow {
  const { value, oldValue, isLost, isWorded } = field
  const font = fontOfField(field)
  const valueWidth = Math.min(width * 0.4, measureCardText(isLost ? 'lost' : value, font))
  const name = shortenCardText(field.name, width - valueWidth - measureName('', field), font)
  const beside = width - measureName(name, field)
  if (isLost) {
    const fits = measureCardText(LOST_FIELD_TEXT, 'ui') <= beside
    return { field, name, lines: [{ text: fits ? LOST_FIELD_TEXT : 'lost' }] }
  }
  if (maxLines === 1 || measureFieldRowWidth(isWorded ? { ...field, oldValue: undefined } : field) <= width)
    return { field, name, lines: [fitFieldValueIntoLine(field, beside)] }
  const below = wrapText(
    value.slice(0, MAX_MEASURED_CHARACTERS),
    width - spaceForChip(field),
    NODE_CARD_SIZES.font,
    maxLines - 1,
    font,
  )
  const lines = below.map((text) => ({ text }))
  if (isWorded) return { field, name: shortenCardText(field.name, width, font), lines: [{}, ...lines] }
  const first =
    oldValue === undefined
      ? {}
      : { oldText: shortenCardText(oldValue, beside - measureCardText(OLD_TO_NEW_VALUE_ARROW)) }
  return { field, name, lines: [first, ...lines] }
}

/** Returns the number of lines that the fields take if the card's height is not limited. */
export const countFieldLines = (fields: readonly NodeCardField[], width: number): number =>
  sum(fields, (field) => layOutFieldRow(field, width, MAX_LINES_PER_FIELD).lines.length)

/** Returns at most `count` fields in their original order. Fields that the step changed are chosen first. */
export function chooseVisibleFields(fields: readonly NodeCardField[], count: number): NodeCardField[] {
  const chosen = sortChangedFirst(fields).slice(0, count)
  return fields.filter((field) => chosen.includes(field))
}

const sortChangedFirst = (fields: readonly NodeCardField[]): NodeCardField[] =>
  sort(fields, ({ oldValue }) => oldValue === undefined)

/** Fits fields into `lineCount` lines. Each field gets one line, and the spare lines go to changed fields first. */
export function layOutFieldRows(
  fields: readonly NodeCardField[],
  width: number,
  lineCount: number,
): NodeCardFieldRow[] {
  const visible = chooseVisibleFields(fields, lineCount)
  let spareLines = lineCount - visible.length
  const rows = sortChangedFirst(visible).map((field) => {
    const row = layOutFieldRow(field, width, Math.min(MAX_LINES_PER_FIELD, 1 + spareLines))
    spareLines -= row.lines.length - 1
    return row
  })
  return sort(rows, ({ field }) => fields.indexOf(field))
}
