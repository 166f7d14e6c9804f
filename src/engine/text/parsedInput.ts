import type { UrlField } from './urlCodec.ts'

/** The result of parsing the user's input: a value, or an error message that quotes the invalid part. */
export type ParsedInput<Value> =
  { readonly ok: true; readonly value: Value } | { readonly ok: false; readonly error: string }

const MAX_QUOTED_LENGTH = 20

/** Puts the user's text in quotation marks for an error message, and shortens it if it is long. */
export const quoteUserInput = (entry: string): string =>
  `“${entry.length > MAX_QUOTED_LENGTH ? `${entry.slice(0, MAX_QUOTED_LENGTH)}…` : entry}”`

export const invalidInputResult = (error: string): ParsedInput<never> => ({ ok: false, error })

/** Declares a URL parameter that is parsed with the same function as the matching form field. */
export function urlFieldFromParser<Value>(
  defaultValue: Value,
  parse: (text: string) => ParsedInput<Value>,
  format: (value: Value) => string | undefined = String,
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

/** Like `urlFieldFromParser`, for a list. In a URL, a comma always separates entries, so `21,500` is two numbers. */
export const urlListFieldFromParser: typeof urlFieldFromParser = (defaultValue, parse, format) =>
  urlFieldFromParser(defaultValue, (text) => parse(text.replaceAll(',', ', ')), format)
