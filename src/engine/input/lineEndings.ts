// A line ends at CR, LF or CRLF, as in Hadoop's `LineReader`.

export const LINE_FEED = 10
export const CARRIAGE_RETURN = 13

const LINE_ENDING = /\r\n?|\n/

export const isLineEnding = (byte: number | undefined): boolean => byte === LINE_FEED || byte === CARRIAGE_RETURN

/** The lines of a text. Like `String.split`, it returns an empty last line if the text ends with a line ending. */
export const splitTextIntoLines = (text: string): string[] => text.split(LINE_ENDING)

/** The index of the first CR or LF at or after `from`; -1 if there is none. */
export function findLineEnding(bytes: Uint8Array, from: number): number {
  for (let at = from; at < bytes.length; at++) if (isLineEnding(bytes[at])) return at
  return -1
}

/** The index of the last CR or LF; -1 if there is none. */
export function findLastLineEnding(bytes: Uint8Array): number {
  let at = bytes.length - 1
  while (at >= 0 && !isLineEnding(bytes[at])) at--
  return at
}

/** The index at which the next line starts, given the index of a CR or LF. */
export const indexAfterLineEnding = (bytes: Uint8Array, at: number): number =>
  at + (bytes[at] === CARRIAGE_RETURN && bytes[at + 1] === LINE_FEED ? 2 : 1)
