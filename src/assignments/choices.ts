import type { QuestionChoice } from '../engine/lecture/lectureKeyStep.ts'
import { fnv1aHash } from '../engine/text/fnv1aHash.ts'

const hadText = ({ earlier_texts = [], earlier_hashes = [] }: QuestionChoice, text: string): boolean =>
  earlier_texts.includes(text) || earlier_hashes.includes(fnv1aHash(text))

/** Finds the choice that an answer names by its current or an earlier wording. Returns undefined if that is unclear. */
export function findChosenChoice(
  { choices }: { readonly choices: readonly QuestionChoice[] },
  answer: unknown,
): QuestionChoice | undefined {
  if (typeof answer !== 'string') return undefined
  const unchanged = choices.find(({ text }) => text === answer)
  if (unchanged) return unchanged
  const [reworded, ...others] = choices.filter((choice) => hadText(choice, answer))
  if (reworded === undefined || others.length > 0) return undefined
  // If “2, 3, 4” became “3, 4, 5”, the first choice was not reworded: it took over the meaning of the second.
  return choices.some((choice) => choice !== reworded && hadText(choice, reworded.text)) ? undefined : reworded
}
