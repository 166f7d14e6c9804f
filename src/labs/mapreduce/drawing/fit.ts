import type { PairValue } from '../../../protocols/mapreduce/state.ts'

/**
 * The width of a character as a fraction of the font size: exact for the monospace font, and an average for the UI
 * font.
 */
const MONO = 0.6
const UI = 0.52

/** Returns how many monospace characters fit into `width` pixels. */
export function monoFits(width: number, letters: number): number {
  return Math.max(1, Math.floor(width / (letters * MONO) + 0.01))
}

/** Returns the width of a text in the monospace font, in pixels. */
export function monoWidth(text: string, letters: number): number {
  return text.length * letters * MONO
}

/** Estimates how many characters of the UI font fit into `width` pixels. */
export function uiFits(width: number, letters: number): number {
  return Math.max(1, Math.floor(width / (letters * UI)))
}

/** Truncates a text in the UI font to about `width` pixels. */
export function cutUi(text: string, width: number, letters: number): string {
  return cut(text, uiFits(width, letters))
}

/** Truncates a text to `limit` characters. A truncated text ends with an ellipsis. */
export function cut(text: string, most: number): string {
  const characters = Array.from(text)
  return characters.length <= most ? text : `${characters.slice(0, Math.max(1, most - 1)).join('')}…`
}

/** Joins as many whole values with commas as fit into `limit` characters. An ellipsis replaces the rest. */
export function fitValues(values: readonly PairValue[], most: number): string {
  const all = values.join(', ')
  if (all.length <= most) return all
  let shown = ''
  for (const value of values) {
    const longer = shown === '' ? String(value) : `${shown}, ${value}`
    if (longer.length + 2 > most) break
    shown = longer
  }
  return shown === '' ? '…' : `${shown} …`
}

/** Wraps a text into at most `limit` lines of `maxColumns` characters. A word that is longer than a line is broken. */
export function wrap(text: string, wide: number, most: number): string[] {
  const lines: string[] = []
  for (const paragraph of text.replace(/\n+$/, '').split('\n')) {
    let line = ''
    for (const word of paragraph.split(' ')) {
      const longer = line === '' ? word : `${line} ${word}`
      if (longer.length <= wide) line = longer
      else {
        if (line !== '') lines.push(line)
        line = word
        while (line.length > wide) {
          lines.push(line.slice(0, wide))
          line = line.slice(wide)
        }
      }
      if (lines.length > most) break
    }
    lines.push(line)
    if (lines.length > most) break
  }
  if (lines.length <= most) return lines
  const shown = lines.slice(0, most)
  const last = shown[most - 1] ?? ''
  shown[most - 1] = last.length < wide ? `${last}…` : `${last.slice(0, wide - 1)}…`
  return shown
}
