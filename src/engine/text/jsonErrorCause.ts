/** The characters on each side of a syntax error that are searched for its cause. */
const CONTEXT_LENGTH = 500

const CURLY_QUOTE = 'Replace the curly quote with a straight quote (").'

/** Common JSON mistakes: patterns for the text before and after the error, and a hint. The first match is used. */
const CAUSES: readonly (readonly [before: RegExp, after: RegExp, cause: string])[] = [
  [/$/, /^[“”„‘’]/, CURLY_QUOTE],
  // A curly closing quote does not end the string, so the error comes at the next quote or at the end of the line.
  [/[“”][\s:,[{]*"$/, /^[^\s/#]/, CURLY_QUOTE],
  [/[“”][ ,\]}]*$/, /^(?:[\r\n]|$)/, CURLY_QUOTE],
  [/$/, /^(?:\/[/*]|#)/, 'JSON does not allow comments.'],
  [/,\s*$/, /^[\]}]/, 'Remove the trailing comma before this bracket.'],
  [/$/, /^'/, 'JSON needs double quotes, not single quotes.'],
  [/$/, /^[\u00a0\u200b\u202f\ufeff]/, 'Remove the invisible character or non-breaking space.'],
  [/\b0$/, /^[xb][\da-f]/i, 'Put a hexadecimal or binary identifier in quotes.'],
  [/[:,[]\s*$/, /^(?:True|False|None)\b/, 'JSON spells these values true, false and null.'],
  [/[:,[{]\s*$/, /^(?!tru|fals|nul)\p{L}/u, 'Put field names and text in double quotes.'],
]

/**
 * Returns the likely cause of the JSON syntax error at index `at`, to append to its message. Returns an empty string if
 * the cause is unknown.
 */
export function formatJsonErrorCause(text: string, at: number): string {
  const before = text.slice(Math.max(0, at - CONTEXT_LENGTH), at)
  const after = text.slice(at, at + CONTEXT_LENGTH)
  const found = CAUSES.find(([left, right]) => right.test(after) && left.test(before))
  return found === undefined ? '' : `. ${found[2]}`
}
