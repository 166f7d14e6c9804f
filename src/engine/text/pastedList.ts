import type { UrlField } from './urlCodec.ts'

/** The value of a text that the user entered, or an error message that names the invalid entry. */
export type ParsedInput<Value> =
  | { readonly ok: true; readonly value: Value }
  | { readonly ok: false; readonly error: string }

export interface IntegerRange {
  readonly min: number
  readonly max: number
}

interface IntegerListRules extends IntegerRange {
  /** Defaults to 0. */
  readonly minCount?: number
  readonly maxCount?: number
  /** Whether a repeated number is an error. */
  readonly isDistinct?: boolean
}

const MAX_QUOTED_LENGTH = 20

/** Puts the user's text in quotation marks for an error message, and shortens it if it is long. */
export const quoteEntry = (entry: string): string =>
  `“${entry.length > MAX_QUOTED_LENGTH ? `${entry.slice(0, MAX_QUOTED_LENGTH)}…` : entry}”`

export const invalidInput = (error: string): ParsedInput<never> => ({ ok: false, error })

/** Splits a list as a problem sheet prints it, such as "{N8, N14 and N21}." or one entry to a line. */
export function splitPastedList(text: string): string[] {
  return text
    .normalize('NFKC')
    .replace(/^[ \t]*[-*•][ \t]/gm, '')
    .split(/[\s,;、{}[\]()<>⟨⟩]+/)
    .map((entry) => entry.replace(/\.$/, ''))
    .filter((entry) => entry !== '' && !/^(and|&)$/i.test(entry))
}

/** A word that says what the numbers are, as in "nodes 8 and 14" or "N 8". */
const NOUN = /^(n|k|nodes?|keys?|ids?):?$/i
const INTEGER = /^(?:(?:node|key|n|k)_?)?(?:(-?\d+)|0x([\da-f]+)|([\da-f]+)h)$/i

function parseEntry(entry: string, { min, max }: IntegerRange): ParsedInput<number> {
  const [, decimal, prefixedHex, suffixedHex] = INTEGER.exec(entry) ?? []
  const hex = prefixedHex ?? suffixedHex
  if (decimal === undefined && hex === undefined) {
    const advice = /^(?=.*\d)[\da-f]{1,8}$/i.test(entry) ? ` For a hexadecimal number, write 0x${entry}.` : ''
    return invalidInput(`${quoteEntry(entry)} is not a whole number.${advice}`)
  }
  // Adding 0 turns "-0" into 0.
  const value = hex === undefined ? Number(decimal) + 0 : Number.parseInt(hex, 16)
  return value < min || value > max
    ? invalidInput(`${quoteEntry(entry)} is not between ${min} and ${max}.`)
    : { ok: true, value }
}

/** Parses a list of whole numbers in the given order. An entry may look like `8`, `N8`, `K8`, `0x2c` or `2Ch`. */
export function parsePastedIntegers(text: string, rules: IntegerListRules): ParsedInput<number[]> {
  const { minCount = 0, maxCount = Number.POSITIVE_INFINITY, isDistinct = false } = rules
  const entries = splitPastedList(text).filter((entry) => !NOUN.test(entry))
  if (entries.length > maxCount)
    return invalidInput(maxCount === 1 ? 'Enter only one number.' : `Enter at most ${maxCount} numbers.`)
  const values: number[] = []
  for (const entry of entries) {
    const parsed = parseEntry(entry, rules)
    if (!parsed.ok) return parsed
    if (isDistinct && values.includes(parsed.value)) return invalidInput(`${quoteEntry(entry)} appears twice.`)
    values.push(parsed.value)
  }
  if (values.length < minCount)
    return invalidInput(minCount === 1 ? 'Enter a number.' : `Enter at least ${minCount} numbers.`)
  return { ok: true, value: values }
}

/** Parses exactly one whole number, in any form that `parsePastedIntegers` accepts. */
export function parsePastedInteger(text: string, range: IntegerRange): ParsedInput<number> {
  const parsed = parsePastedIntegers(text, { ...range, minCount: 1, maxCount: 1 })
  return parsed.ok ? { ok: true, value: parsed.value[0] as number } : parsed
}

/**
 * Splits a table from a spreadsheet, a PDF or Markdown into rows of cells. Tabs and bars separate cells. A line that
 * has neither is split like a list.
 */
export function splitPastedTable(text: string): string[][] {
  return text
    .split(/\r\n?|\n/)
    .filter((line) => !/^[\s|:-]*$/.test(line))
    .map((line) =>
      /[\t|]/.test(line)
        ? line
            .replace(/^ *\||\| *$/g, '')
            .split(/[\t|]/)
            .map((cell) => cell.trim())
        : splitPastedList(line),
    )
}

/** Declares a value in a page's URL that is read by the parser of its form field. */
export function urlFieldFromParser<Value>(
  defaultValue: Value,
  parse: (text: string) => ParsedInput<Value>,
  format: (value: Value) => string = String,
): UrlField<Value> {
  return {
    default: defaultValue,
    parse: (text) => {
      const parsed = parse(text)
      return parsed.ok ? parsed.value : undefined
    },
    format,
  }
}
