import { type Sentence, sentenceToText } from '../../../../engine/record/stepNote.ts'
import type { ScenarioKeyStep } from '../../../../engine/scenario/scenario.ts'
import { HEADLINE_HIGHLIGHT_MARKUP_REGEX, LETTER_OR_DIGIT_REGEX } from '../../../../narration/story/keyStepClaims.ts'
import { findSubjectsOfHeadline } from '../../../../narration/story/subjectsOfHeadline.ts'

/** The limit of the lecture format for a headline and for a question. */
export const MAX_HEADLINE_LENGTH = 200

/** Converts a step's narration to a headline, with the same highlights. Drops the sentences that do not fit. */
export function narrationToHeadline(narration: Sentence): string {
  const marked = narration
    .map((part) => (typeof part === 'object' && 'change' in part ? `*${part.change}*` : sentenceToText([part])))
    .join('')
  if (marked.length <= MAX_HEADLINE_LENGTH) return marked
  const start = sentenceToText(narration).slice(0, MAX_HEADLINE_LENGTH)
  return /^.*[.!?](?= )/s.exec(start)?.[0] ?? `${start.slice(0, -1)}…`
}

/**
 * Highlights the selected text, or else the word at the cursor. If the selection overlaps a highlight, removes that
 * highlight instead. Also returns the range of the changed words in the new headline.
 */
export function toggleHeadlineHighlight(headline: string, selectionStart: number, selectionEnd: number) {
  const replace = (start: number, end: number, words: string) => ({
    text: headline.slice(0, start) + words + headline.slice(end),
    start,
    end: start + words.length,
  })
  const isEmpty = selectionStart === selectionEnd
  for (const { 0: marked, index } of headline.matchAll(HEADLINE_HIGHLIGHT_MARKUP_REGEX)) {
    const end = index + marked.length
    // A selection that only borders on a highlight means the words beside it.
    const overlap = Math.min(selectionEnd, end) - Math.max(selectionStart, index)
    if (overlap >= (isEmpty ? 0 : 1)) return replace(index, end, marked.slice(1, -1))
  }
  let [start, end] = [selectionStart, selectionEnd]
  // A highlight cannot start or end inside a word.
  const word = isEmpty ? /[\p{L}\p{N}_]/u : LETTER_OR_DIGIT_REGEX
  const isWordAt = (i: number) => word.test(headline.charAt(i))
  if (isEmpty || isWordAt(start)) while (isWordAt(start - 1)) start--
  if (isEmpty || isWordAt(end - 1)) while (isWordAt(end)) end++
  return replace(start, end, headline.slice(start, end).replace(/\S(?:.*\S)?/s, '*$&*'))
}

/**
 * Returns a new headline together with its subjects. Nodes, keys or parts that it names replace the earlier ones of the
 * same kind. The others stay, so a translated headline keeps its figure.
 */
export function rewordKeyStep(lab: string, { claim, subjects }: ScenarioKeyStep, newClaim: string) {
  const named = findSubjectsOfHeadline(lab, newClaim)
  if (newClaim === claim) return { claim, subjects }
  // While the lab is unknown, the subjects are left out and guessed later, because the old subjects may be wrong.
  return { claim: newClaim, subjects: named && { ...(subjects ?? findSubjectsOfHeadline(lab, claim)), ...named } }
}
