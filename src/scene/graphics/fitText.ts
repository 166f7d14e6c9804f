import { characterWidth } from '../../engine/text/characterWidth.ts'

/**
 * The two fonts used in figures: `ui` is the proportional font Inter, and `code` is the monospace font JetBrains Mono.
 */
export type FigureFont = 'ui' | 'code'

/** Returns the width of a text in pixels. It needs no DOM, so layouts are the same in the browser and in Node. */
export function estimateTextWidth(text: string, fontSize: number, font: FigureFont = 'ui'): number {
  let width = 0
  for (const character of text) width += characterWidth(character, font)
  return (width * fontSize) / 100
}

/** Returns how many characters of the code font fit into `width` pixels, at least one. */
export function countMonospaceCharsThatFit(width: number, fontSize: number): number {
  return Math.max(1, Math.floor(width / estimateTextWidth('0', fontSize, 'code') + 0.01))
}

/** Returns the longest prefix that fits into `width`, at least one character. */
function fittingPrefix(text: string, width: number, fontSize: number, font: FigureFont): string {
  let remaining = (100 * width) / fontSize + 0.01
  let prefix = ''
  for (const character of text) {
    remaining -= characterWidth(character, font)
    if (remaining < 0 && prefix !== '') break
    prefix += character
  }
  return prefix
}

/** Truncates a text with an ellipsis so that it fits into `width` pixels. */
export function truncateTextToWidth(text: string, width: number, fontSize: number, font: FigureFont = 'ui'): string {
  if (fittingPrefix(text, width, fontSize, font) === text) return text
  return `${fittingPrefix(text, width - estimateTextWidth('…', fontSize, font), fontSize, font).trimEnd()}…`
}

/**
 * Truncates a text to `maxLength` characters, including the ellipsis. Use `truncateTextToWidth` if the limit is in
 * pixels.
 */
export function truncateLabel(text: string, maxLength: number): string {
  const characters = Array.from(text)
  return characters.length <= maxLength ? text : `${characters.slice(0, Math.max(1, maxLength - 1)).join('')}…`
}

/**
 * Wraps a text into lines of `width` pixels, and breaks words that are longer than a line. If it needs more than
 * `maxLines` lines, the last line ends with an ellipsis.
 */
export function wrapText(
  text: string,
  width: number,
  fontSize: number,
  maxLines: number,
  font: FigureFont = 'ui',
): string[] {
  const lines: string[] = []
  for (let rest of text.replace(/\n+$/, '').split('\n')) {
    do {
      if (lines.length >= maxLines) {
        const last = truncateTextToWidth(`${lines.at(-1)}…`, width, fontSize, font)
        return lines.with(-1, fittingPrefix(last, width, fontSize, font) === last ? last : '…')
      }
      const prefix = fittingPrefix(rest, width, fontSize, font)
      const space = prefix === rest ? -1 : rest.lastIndexOf(' ', prefix.length)
      const end = space > 0 ? space : prefix.length
      lines.push(rest.slice(0, end))
      rest = rest.slice(end).trimStart()
    } while (rest !== '')
  }
  return lines
}
