/** The result of parsing the user's input: a value, or an error message that quotes the invalid part. */
export type ParsedInput<Value> =
  { readonly ok: true; readonly value: Value } | { readonly ok: false; readonly error: string }

const MAX_QUOTED_LENGTH = 20

/** Puts the user's text in quotation marks for an error message, and shortens it if it is long. */
export const quoteUserInput = (entry: string): string =>
  `“${entry.length > MAX_QUOTED_LENGTH ? `${entry.slice(0, MAX_QUOTED_LENGTH)}…` : entry}”`

export const invalidInputResult = (error: string): ParsedInput<never> => ({ ok: false, error })
