import type { QuestionAnswer } from '../engine/lecture/handIn.ts'
import type { Question, QuestionChoice } from '../engine/lecture/lectureKeyStep.ts'
import { describeCorrectEntry, formatModelEntry } from '../engine/lecture/questionEntry.ts'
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

/** Returns the texts of an untrusted answer to a question, or undefined if it has another form. */
export function listAnswerTexts(answer: unknown): readonly string[] | undefined {
  const texts: unknown[] = Array.isArray(answer) ? answer : [answer]
  return texts.every((text) => typeof text === 'string') ? texts : undefined
}

/** "Select all that apply" needs every correct choice and no other. Any other question needs one correct choice. */
export const isCorrectSelection = ({ choices, select_all }: Question, chosen: readonly QuestionChoice[]): boolean =>
  select_all
    ? choices.every((choice) => chosen.includes(choice) === (choice.correct === true))
    : chosen[0]?.correct === true

/** Returns the answer of a student who knows the solution. */
export function createModelQuestionAnswer({ choices, select_all, entry }: Question): QuestionAnswer | undefined {
  if (entry) return formatModelEntry(entry)
  const texts = choices.flatMap(({ text, correct }) => (correct ? text : []))
  return select_all ? texts : texts[0]
}

/** Describes the solution of a question in one line. */
export const describeCorrectAnswer = ({ choices, select_all, entry }: Question): string =>
  entry
    ? describeCorrectEntry(entry)
    : choices.flatMap(({ text, correct }) => (correct ? text : [])).join(select_all ? '; ' : ' or ')

/** Lists the choices that an untrusted answer names, in the order of the question. */
export function listChosenChoices(question: Question, answer: unknown): QuestionChoice[] {
  const named = (listAnswerTexts(answer) ?? []).map((text) => findChosenChoice(question, text))
  return question.choices.filter((choice) => named.includes(choice))
}

/** Lists the texts of an untrusted answer that name no choice of the question. */
export const listUnknownChoiceTexts = (question: Question, answer: unknown): string[] =>
  (listAnswerTexts(answer) ?? []).filter((text) => findChosenChoice(question, text) === undefined)

/** Returns the answer to "select all that apply" after the student has selected or deselected one choice. */
export function toggleChoice(question: Question, answer: unknown, toggled: QuestionChoice): string[] {
  const chosen = listChosenChoices(question, answer)
  return question.choices.filter((choice) => chosen.includes(choice) !== (choice === toggled)).map(({ text }) => text)
}
