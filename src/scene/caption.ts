import { type Address, node, plain, type Sentence } from '../engine/kernel/role.ts'
import type { Frame } from '../engine/record/frame.ts'
import { type Names, narrate } from '../engine/record/narrate.ts'

/** Two lines of narration hold about this many characters. */
const TWO_LINES = 140

/** While the user predicts, the narration asks what will be shown next. */
function withQuestion(told: Sentence, { next }: Frame<unknown>): Sentence {
  const question: Sentence =
    next?.kind === 'message'
      ? [typeof next.node === 'number' ? ' What does node ' : ' What does ', node(next.node as Address), ' do next?']
      : next === undefined
        ? []
        : [' What happens next?']
  const both = [...told, ...question]
  return plain(both).length <= TWO_LINES ? both : told
}

/**
 * What a scenario says before its first step: of its summary the sentences that fit into two lines, else its title.
 */
export function openingOf({ summary, title }: { readonly summary: string; readonly title: string }): string {
  let opening = ''
  for (const sentence of summary.split(/(?<=[.!?])\s+/)) {
    const longer = opening === '' ? sentence : `${opening} ${sentence}`
    if (longer.length > TWO_LINES) break
    opening = longer
  }
  return opening === '' ? title : opening
}

/**
 * The narration of a frame: what its last step did.
 *
 * @param opening the sentence at the start, before any step.
 */
export function captionOf(frame: Frame<unknown>, names: Names, opening: string): Sentence {
  if (frame.last === undefined) return [opening]
  const narration = narrate(frame.last, names)
  return frame.foretells ? narration : withQuestion(narration, frame)
}
