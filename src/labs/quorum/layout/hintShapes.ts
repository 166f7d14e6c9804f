import type { HandoffHint } from '../../../protocols/quorum/messages.ts'
import { formatReplicaValue } from '../../../protocols/quorum/messages.ts'
import { estimateTextWidth, truncateTextToWidth } from '../../../scene/graphics/fitText.ts'
import type { QuorumStageLayout } from './stageLayout.ts'

/**
 * A label, shaped like a ticket, that lists a node's hints. A hint is a write that the node stores for an unreachable
 * replica.
 */
export type HandoffHintShape = NonNullable<ReturnType<typeof layOutHandoffHint>>

/** The font size of the label that lists a node's hints, before zoom. */
const FONT_SIZE = 13
const PADDING = 22
/** If replicas are closer together than this, the label for hints shows only a symbol. */
const MIN_TICKET_SPACING = 60

export const formatHandoffHint = ({ home, copy }: HandoffHint): string => `${formatReplicaValue(copy)} for ${home}`

/** Lays out the label that lists a node's hints, or returns undefined if the node has no hints. */
export function layOutHandoffHint(hints: readonly HandoffHint[], { spacing, dense, zoom }: QuorumStageLayout) {
  if (hints.length === 0) return undefined
  const all = hints.map(formatHandoffHint)
  const more = hints.length > 1 ? ` +${hints.length - 1}` : ''
  const maxWidth = spacing / zoom - PADDING - estimateTextWidth(more, FONT_SIZE)
  const isSmall = dense || spacing < MIN_TICKET_SPACING * zoom
  const text = isSmall ? '◇' : `${truncateTextToWidth(all[0] as string, Math.max(36, maxWidth), FONT_SIZE)}${more}`
  return {
    text,
    /** The full text of all hints. */
    title: `stores hints: ${all.join(', ')}`,
    width: (isSmall ? 18 : estimateTextWidth(text, FONT_SIZE) + PADDING) * zoom,
  }
}
