import { formatPairValue } from '../../protocols/mapreduce/text/phrases.ts'

/** Without its quotes, such a string would look like another value, or like a part of the list's punctuation. */
const isAmbiguous = (text: string): boolean =>
  !Number.isNaN(Number(text)) || /[,:()[\]{}"\\]|^\s|\s$|^(true|false|null)$/.test(text)

function isJson(text: string): boolean {
  try {
    JSON.parse(text)
    return true
  } catch {
    return false
  }
}

/** The simulator writes JSON without spaces, so a user's program has chosen the format of any other JSON. */
const hasSpaceOutsideStrings = (json: string): boolean => json.replace(/"(?:[^"\\]|\\.)*"/g, '').includes(' ')

/**
 * Formats a key or a value for the figure. A list such as `["user","Ann"]` becomes `[user, Ann]`. Python's
 * `["user", "Ann"]` stays as it was printed.
 */
export function formatKeyOrValue(value: string | number): string {
  const text = formatPairValue(value)
  if (!/^[[{]/.test(text) || !isJson(text) || hasSpaceOutsideStrings(text)) return text
  return text.replace(/"((?:[^"\\]|\\.)*)"|([,:])\s*/g, (quoted, content = '', separator?: string) =>
    separator ? `${separator} ` : isAmbiguous(content) ? quoted : content,
  )
}
