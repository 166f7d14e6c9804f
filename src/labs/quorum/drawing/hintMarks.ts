import type { HandoffHint } from '../../../protocols/quorum/messages.ts'
import { formatReplicaValue } from '../../../protocols/quorum/messages.ts'
import { cut } from '../words.ts'
import type { StageLayout } from './layout.ts'

/** The writes that a fallback node stores for hinted handoff, drawn as a ticket with a dashed outline. */
export interface HintMark {
  readonly text: string
  /** The full text of all hints. */
  readonly title: string
  readonly width: number
}

/** The width of one character in a ticket and the ticket's padding, before zoom. */
const LETTER = 8
const PADDING = 22
/** If replicas are closer together than this, the ticket shows only a symbol. */
const LEAST = 60

/** Returns the ticket for a node's hints, or undefined if it has none. */
export function hintMark(hints: readonly HandoffHint[], { spacing, dense, zoom }: StageLayout): HintMark | undefined {
  const [first] = hints
  if (first === undefined) return undefined
  const all = hints.map(({ home, copy }) => `${formatReplicaValue(copy)} for ${home}`)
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
