import type { PairValue } from '../../../../protocols/mapreduce/state.ts'

/**
 * The width of a character as a fraction of the font size: exact for the monospace font, and an average for the UI
 * font.
 */
const MONO_CHAR_WIDTH = 0.6
const UI_CHAR_WIDTH = 0.52

/** Returns how many monospace characters fit into `width` pixels. */
export function monoCharsThatFit(width: number, fontSize: number): number {
  return Math.max(1, Math.floor(width / (fontSize * MONO_CHAR_WIDTH) + 0.01))
}

/** Returns the width of a text in the monospace font, in pixels. */
export function monoTextWidth(text: string, fontSize: number): number {
  return text.length * fontSize * MONO_CHAR_WIDTH
}

/** Estimates how many characters of the UI font fit into `width` pixels. */
export function uiCharsThatFit(width: number, fontSize: number): number {
  return Math.max(1, Math.floor(width / (fontSize * UI_CHAR_WIDTH)))
}

/** Truncates a text in the UI font to about `width` pixels. */
export function truncateUiText(text: string, width: number, fontSize: number): string {
  return truncateToCharCount(text, uiCharsThatFit(width, fontSize))
}

/** Truncates a text to `limit` characters. A truncated text ends with an ellipsis. */
export function truncateToCharCount(text: string, limit: number): string {
  const characters = Array.from(text)
  return characters.length <= limit ? text : `${characters.slice(0, Math.max(1, limit - 1)).join('')}…`
}

/** Joins as many whole values with commas as fit into `limit` characters. An ellipsis replaces the rest. */
export function formatValuesToFit(values: readonly PairValue[], limit: number): string {
  const all = values.join(', ')
  if (all.length <= limit) return all
  let shown = ''
  for (const value of values) {
    const longer = shown === '' ? String(value) : `${shown}, ${value}`
    if (longer.length + 2 > limit) break
    shown = longer
  }
  return shown === '' ? '…' : `${shown} …`
}

/** Wraps a text into at most `limit` lines of `maxColumns` characters. A word that is longer than a line is broken. */
export function wrapToColumns(text: string, maxColumns: number, limit: number): string[] {
  const lines: string[] = []
  for (const paragraph of text.replace(/\n+$/, '').split('\n')) {
    let line = ''
    for (const word of paragraph.split(' ')) {
      const longer = line === '' ? word : `${line} ${word}`
      if (longer.length <= maxColumns) line = longer
      else {
        if (line !== '') lines.push(line)
        line = word
        while (line.length > maxColumns) {
          lines.push(line.slice(0, maxColumns))
          line = line.slice(maxColumns)
        }
      }
      if (lines.length > limit) break
    }
    lines.push(line)
    if (lines.length > limit) break
  }
  if (lines.length <= limit) return lines
  const shown = lines.slice(0, limit)
  const last = shown[limit - 1] ?? ''
  shown[limit - 1] = last.length < maxColumns ? `${last}…` : `${last.slice(0, maxColumns - 1)}…`
  return shown
}
