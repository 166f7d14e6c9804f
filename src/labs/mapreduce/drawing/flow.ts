import type { KeyValuePair } from '../../../protocols/mapreduce/state.ts'
import { formatKeyValuePair } from '../../../protocols/mapreduce/words.ts'
import { monoWidth } from './fit.ts'

/** A piece of figure text that is kept on one line, with the job's keys that it represents. */
export interface Token {
  readonly text: string
  readonly keys: readonly string[]
  /** Set if the text is one whole pair. */
  readonly pair?: KeyValuePair
}

export const tokenOfPair = (pair: KeyValuePair): Token => ({ text: formatKeyValuePair(...pair), keys: [pair[0]], pair })

export const ELLIPSIS: Token = { text: '…', keys: [] }

/** A token with its start column, `at`, in its line. */
export interface Placed extends Token {
  readonly at: number
}

/** East Asian characters and emoji are wider than other characters in the monospace font. */
const WIDE =
  /[\u1100-\u115f\u2e80-\ua4cf\uac00-\ud7a3\uf900-\ufaff\ufe30-\ufe4f\uff00-\uff60\uffe0-\uffe6]|[\u{1f300}-\u{1faff}\u{20000}-\u{3fffd}]/gu

/** Punctuation is drawn narrower than a letter by this fraction, so that more pairs fit on a line. */
const SQUEEZE = 0.4
const NARROW = /[()[\]", ]/

const squeezeOf = (character = '') => (NARROW.test(character) ? SQUEEZE : 0)

/** Returns the SVG `dx` attribute that narrows the punctuation, so that the text is `widthInColumns(text)` wide. */
export function kerningOf(text: string, size: number): string | undefined {
  if (!NARROW.test(text)) return undefined
  const half = monoWidth('0', size) / 2
  // SVG's `dx` has one entry for each code point.
  return Array.from(text)
    .map((character, i, all) => (-half * (squeezeOf(all[i - 1]) + squeezeOf(character))).toFixed(2))
    .join(' ')
}

/** Returns the width of a text, measured in monospace characters. */
export function columnsOf(text: string): number {
  const wide = text.match(WIDE) ?? []
  const units = wide.reduce((sum, character) => sum + character.length, 0)
  const narrow = text.split(NARROW).length - 1
  return text.length - units + (wide.length * 5) / 3 - narrow * SQUEEZE
}

/**
 * Wraps paragraphs of tokens into at most `maxLines` lines of `maxColumns` characters. Tokens that do not fit are
 * replaced by one ellipsis token that carries all their keys.
 */
export function flow(
  paragraphs: readonly (readonly Token[])[],
  wide: number,
  most: number,
): readonly (readonly Placed[])[] {
  const lines: Placed[][] = []
  for (const paragraph of paragraphs) {
    let end = Number.POSITIVE_INFINITY
    for (const token of paragraph.flatMap((whole) => piecesOf(whole, wide))) {
      const width = columnsOf(token.text)
      if (end + 1 + width > wide + 0.01) {
        lines.push([])
        end = -1
      }
      lines.at(-1)?.push({ ...token, at: end + 1 })
      end += 1 + width
    }
    if (paragraph.length === 0) lines.push([])
  }
  if (lines.length <= most) return lines
  const shown = lines.slice(0, most)
  const last = shown.at(-1)
  if (last === undefined) return []
  const rest = lines.slice(most).flat()
  while (last.length > 1 && endOf(last) + 2 > wide) rest.push(last.pop() as Placed)
  const [first] = last
  if (first !== undefined && endOf(last) > wide - 1) {
    // A fragment of a long word fills the whole line, so shorten it to fit the ellipsis.
    last[0] = { keys: first.keys, at: first.at, text: piecesOf(first, wide - 1)[0]?.text ?? '' }
  }
  last.push({ text: '…', keys: rest.flatMap(({ keys }) => keys), at: Math.min(endOf(last) + 1, wide - 1) })
  return shown
}

const endOf = (line: readonly Placed[]) => {
  const last = line.at(-1)
  return last === undefined ? -1 : last.at + columnsOf(last.text)
}

/** Breaks a token that is longer than a line into fragments. */
function piecesOf(token: Token, wide: number): readonly Token[] {
  if (columnsOf(token.text) <= wide) return [token]
  const pieces = ['']
  for (const character of token.text) {
    const longer = `${pieces.at(-1)}${character}`
    if (columnsOf(longer) <= wide) pieces[pieces.length - 1] = longer
    else pieces.push(character)
  }
  return pieces.map((text) => ({ keys: token.keys, text }))
}
