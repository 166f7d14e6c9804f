import type { Hint } from '../../../protocols/quorum/messages.ts'
import { valueText } from '../../../protocols/quorum/messages.ts'
import { cut } from '../words.ts'
import type { StageLayout } from './layout.ts'

/** What a stand-in keeps for a home: a ticket with a dashed outline. */
export interface HintMark {
  readonly text: string
  /** All of them, in whole. */
  readonly title: string
  readonly width: number
}

/** Width of a letter of a ticket, and what is around them, before zoom. */
const LETTER = 8
const PADDING = 22
/** The narrowest ticket; a spacing below it has room for a sign only. */
const LEAST = 60

/** The ticket of a replica's hints; undefined where it has none. */
export function hintMark(hints: readonly Hint[], { spacing, dense, zoom }: StageLayout): HintMark | undefined {
  const [first] = hints
  if (first === undefined) return undefined
  const all = hints.map(({ home, copy }) => `${valueText(copy)} for ${home}`)
  const more = hints.length > 1 ? ` +${hints.length - 1}` : ''
  const room = Math.floor((spacing / zoom - PADDING) / LETTER) - more.length
  const isSmall = dense || spacing < LEAST * zoom
  const text = isSmall ? '◇' : `${cut(all[0] as string, Math.max(4, room))}${more}`
  return {
    text,
    title: `stores hints: ${all.join(', ')}`,
    width: (isSmall ? 18 : text.length * LETTER + PADDING) * zoom,
  }
}
