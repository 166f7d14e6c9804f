import type { PhraseTable } from './phraseTable.ts'

/** Formats a count with its noun: "1 ack", "3 acks", "2 hashes". */
export function formatCount(count: number, singular: string, plural = `${singular}s`): string {
  return `${count} ${count === 1 ? singular : plural}`
}

/** Like `formatCount`, with thousands separators: "12,000 states". */
export function formatCountWithSeparators(count: number, singular: string, plural?: string): string {
  return formatCount(count, singular, plural).replace(String(count), formatWithSeparators(count))
}

export const capitalize = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1)

/** Turns a name such as `fixFingers` into the words `fix fingers`. */
export const splitCamelCase = (name: string): string =>
  name.replaceAll(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`)

const NUMBER_FORMAT = new Intl.NumberFormat('en')

/** Formats a number with thousands separators: "12,000". */
export const formatWithSeparators = (value: number | bigint): string => NUMBER_FORMAT.format(value)

const ORDINAL_RULES = new Intl.PluralRules('en', { type: 'ordinal' })
const ORDINAL_SUFFIXES: PhraseTable = { one: 'st', two: 'nd', few: 'rd', other: 'th' }

/** Formats a position as "1st", "2nd", "3rd" and so on. */
export const formatOrdinal = (position: number) => `${position}${ORDINAL_SUFFIXES[ORDINAL_RULES.select(position)]}`

/** The British format has no comma before "and": "N1, N2 and N3". */
export const LIST_WITHOUT_SERIAL_COMMA = new Intl.ListFormat('en-GB')
