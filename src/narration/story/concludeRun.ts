// Writes the conclusion of a run.
import type { Recording } from '../../engine/record/recording.ts'
import { type Sentence, sentenceToText } from '../../engine/record/stepNote.ts'
import { maxOverItems } from '../../engine/text/collections.ts'
import type { TestedRun } from '../causes/experiment.ts'
import type { AnyProtocol, StoryValue, ValueExplanation } from './labStory.ts'
import { listStatements } from './listStatements.ts'
import type { Statement } from './stateValue.ts'

export const MAX_CONCLUSION_WORDS = 40
const MAX_SENTENCES = 3

export interface Conclusion
  extends Omit<ValueExplanation, 'outcome' | 'mechanisms' | 'detail' | 'written' | 'redundantAfter'> {
  readonly says: Sentence
  /** The parts of `says` that are about a value. */
  readonly statements: readonly { readonly value: StoryValue; readonly says: Sentence }[]
}

/**
 * Returns the outcome of a run and its cause. Returns undefined if the recording stops before the run ends.
 *
 * @param askedMeasure the ID or kind of the value that answers the user's question, if there is a question.
 */
export function concludeRun(protocol: AnyProtocol, tested: TestedRun, askedMeasure?: string): Conclusion | undefined {
  const { run } = tested
  const failure = describeUserCodeFailure(protocol, run.recording)
  if (failure) return { kind: 'userCodeFailed', says: failure, statements: [] }
  const { required, optional } = listStatements(protocol, tested, askedMeasure)
  if (required[0] === undefined) return undefined
  const chosen = fitToLength(required, optional)
  const { kind, awaitsUser, moment } = required[0].explanation
  // The figure never goes back before the user's last change, because that change would seem to have no effect.
  const changedAt = run.changes.findLast(({ action }) => action.do !== 'advance')?.step.index ?? 0
  const hidesChange = moment !== undefined && moment.step < changedAt
  const explanations = Array.from(chosen.keys(), ({ explanation }) => explanation).filter(
    (one, i) => i === 0 || !(moment || one.moment),
  )
  return {
    kind,
    awaitsUser,
    moment: hidesChange ? undefined : moment,
    lostMessage: hidesChange ? undefined : explanations.find(({ lostMessage }) => lostMessage)?.lostMessage,
    show: explanations.find(({ show }) => show)?.show,
    subjects: explanations.find(({ subjects }) => subjects)?.subjects,
    says: join([...chosen.values()]),
    statements: [...chosen].flatMap(([{ value }, says]) => (value ? { value, says } : [])),
  }
}

/** Starts with the shortest wordings, and then adds the most important words first while the conclusion has space. */
function fitToLength(required: readonly Statement[], optional: readonly Statement[]): Map<Statement, Sentence> {
  let chosen = new Map(required.map((statement) => [statement, statement.wordings[0] ?? []]))
  const tryWording = (statement: Statement, says: Sentence | undefined) => {
    const longer = new Map(chosen).set(statement, says ?? [])
    if (says && countWords(join([...longer.values()])) <= MAX_CONCLUSION_WORDS) chosen = longer
  }
  const rounds = maxOverItems(required, ({ wordings }) => wordings.length)
  for (let i = 1; i < rounds; i++) for (const statement of required) tryWording(statement, statement.wordings[i])
  // Without its own cause, a further failure would seem to have the cause of the first.
  for (const statement of optional)
    if (sentenceToText(join([...chosen.values()])).split('. ').length < MAX_SENTENCES)
      tryWording(statement, statement.wordings.at(-1))
  return chosen
}

const join = (sentences: readonly Sentence[]): Sentence =>
  sentences.flatMap((says, i) => (i === 0 ? says : [' ', ...says]))

export const countWords = (says: Sentence): number => sentenceToText(says).trim().split(/\s+/).length

/** If a function that the user wrote, such as a map function, has failed by the end of the run, returns the error. */
export function describeUserCodeFailure(protocol: AnyProtocol, recording: Recording): Sentence | undefined {
  const failure = recording.complete && protocol.progress?.userCodeFailure?.(recording.frame(recording.length))
  return failure ? [sentenceToText(failure.says).replace(/[.]?$/, '.')] : undefined
}
