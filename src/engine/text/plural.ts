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

// The first `Intl` object of a process takes about 15 ms to create, so each one is created at its first use.
let numberFormat: Intl.NumberFormat | undefined
let ordinalRules: Intl.PluralRules | undefined
let listFormat: Intl.ListFormat | undefined

/** Formats a number with thousands separators: "12,000". */
export function formatWithSeparators(value: number | bigint): string {
  // Nearly every command formats a count, which needs no `Intl` object.
  if (Number.isSafeInteger(value)) return String(value).replace(/\B(?=(\d{3})+$)/g, ',')
  numberFormat ??= new Intl.NumberFormat('en')
  return numberFormat.format(value)
}

const ORDINAL_SUFFIXES: PhraseTable = { one: 'st', two: 'nd', few: 'rd', other: 'th' }

/** Formats a position as "1st", "2nd", "3rd" and so on. */
export function formatOrdinal(position: number): string {
  ordinalRules ??= new Intl.PluralRules('en', { type: 'ordinal' })
  return `${position}${ORDINAL_SUFFIXES[ordinalRules.select(position)]}`
}

/** The British format has no comma before "and": "N1, N2 and N3". */
export const LIST_WITHOUT_SERIAL_COMMA = {
  format(items: Iterable<string>): string {
    listFormat ??= new Intl.ListFormat('en-GB')
    return listFormat.format(items)
  },
}
