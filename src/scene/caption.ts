import type { Address } from '../engine/kernel/role.ts'
import type { Frame } from '../engine/record/frame.ts'
import { type Sentence, sentenceToText } from '../engine/record/stepNote.ts'
import type { Scenario } from '../engine/scenario/scenario.ts'
import { nodeInSentence } from '../narration/sentence.ts'
import { type NarratableProtocol, narrateStep } from '../narration/stepSentence.ts'

/** The approximate number of characters that fit into two lines of narration. */
const MAX_CAPTION_LENGTH = 140

/**
 * Appends a question such as "What happens next?" if it fits into the caption. Used in Predict mode, where the user
 * guesses the next step.
 */
function withQuestion(narration: Sentence, { next }: Frame): Sentence {
  if (next === undefined) return narration
  const opening = typeof next.node === 'number' ? ' What does node ' : ' What does '
  const question =
    next.kind === 'message' ? [opening, nodeInSentence(next.node as Address), ' do next?'] : [' What happens next?']
  const both = [...narration, ...question]
  return sentenceToText(both).length <= MAX_CAPTION_LENGTH ? both : narration
}

/**
 * Returns the caption for step 0: as many sentences of the scenario's summary as fit into two lines, or else the title.
 */
export function narrationBeforeFirstStep({ summary, title }: Pick<Scenario, 'summary' | 'title'>): string {
  let opening = ''
  for (const sentence of summary.split(/(?<=[.!?])\s+/)) {
    const longer = opening === '' ? sentence : `${opening} ${sentence}`
    if (longer.length > MAX_CAPTION_LENGTH) break
    opening = longer
  }
  return opening === '' ? title : opening
}

/**
 * Returns the narration of a frame, which describes its last step.
 *
 * @param opening the sentence to show before the first step.
 */
export function narrationForFrame(frame: Frame, names: NarratableProtocol, opening: string): Sentence {
  if (frame.last === undefined) return [opening]
  const narration = narrateStep(frame.last, names, frame)
  return frame.revealsFuture ? narration : withQuestion(narration, frame)
}
