export const toUnicodeEscape = (codeUnit: string): string =>
  `\\u${codeUnit.charCodeAt(0).toString(16).padStart(4, '0')}`

/** Serializes a value as JSON that cannot close the surrounding script element, whatever strings it contains. */
export const toScriptSafeJson = (value: unknown): string =>
  JSON.stringify(value).replace(/[<\u2028\u2029]/g, toUnicodeEscape)
