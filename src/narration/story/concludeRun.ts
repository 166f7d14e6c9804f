// Chooses the value that a conclusion is about, and writes its sentence.
import type { Recording } from '../../engine/record/recording.ts'
import { type Sentence, sentenceToText } from '../../engine/record/stepNote.ts'
import { capitalize } from '../../engine/text/plural.ts'
import type { TestedRun } from '../causes/experiment.ts'
import { describeFaults } from '../causes/faultClauses.ts'
import { findCauses, isHelpfulFault, selectNamedFaults } from '../causes/findCauses.ts'
import { changedValueInSentence, say, wrongValueInSentence } from '../sentence.ts'
import type { AnyProtocol, Cause, StoryValue, ValueExplanation } from './labStory.ts'
import { findOutcomeValue } from './outcome.ts'

export const MAX_CONCLUSION_WORDS = 40

export interface Conclusion extends Omit<ValueExplanation, 'outcome' | 'mechanism' | 'written'> {
  readonly says: Sentence
  /** The parts of `says`, each with the value that it is about. */
  readonly statements: readonly { readonly value: StoryValue; readonly says: Sentence }[]
}

type TellableValue = StoryValue & Required<Pick<StoryValue, 'explain'>>

/**
 * Returns the outcome of a run and its cause. Returns undefined if the recording stops before the run ends.
 *
 * @param askedMeasure the ID or kind of the value that answers the user's question, if there is a question.
 */
export function concludeRun(protocol: AnyProtocol, tested: TestedRun, askedMeasure?: string): Conclusion | undefined {
  const { run } = tested
  const failure = describeUserCodeFailure(protocol, run.recording)
  if (failure) return { kind: 'userCodeFailed', says: failure, statements: [] }
  const values = listTellableValues(tested)
  const important = findMostImportantValue(tested, values)
  if (important === undefined) return undefined
  const lead = findAnswer(tested, values, askedMeasure) ?? important
  const { explanation, wordings } = stateValue(protocol, tested, lead)
  // An answer must not hide a failure that the user has caused.
  const isAlsoTold = important.isBad && !lead.isBad && findCauses(tested, important).some(isByUser)
  const added = isAlsoTold ? stateValue(protocol, tested, important).wordings : []
  const versions = [
    ...added.flatMap((second) =>
      wordings.map((says) => [
        { value: lead, says },
        { value: important, says: second },
      ]),
    ),
    ...wordings.map((says) => [{ value: lead, says }]),
  ]
  const statements =
    versions.find((version) => countWords(join(version)) <= MAX_CONCLUSION_WORDS) ?? versions.at(-1) ?? []
  const { outcome: _, mechanism: __, written: ___, ...presentation } = explanation
  // The figure never goes back before the user's last change, because that change would seem to have no effect.
  const changedAt = run.changes.findLast(({ action }) => action.do !== 'advance')?.step.index ?? 0
  const hidesChange = explanation.moment !== undefined && explanation.moment.step < changedAt
  return {
    ...presentation,
    ...(hidesChange && { moment: undefined, lostMessage: undefined }),
    says: join(statements),
    statements,
  }
}

export const listTellableValues = ({ outcome }: TestedRun): TellableValue[] =>
  outcome.filter((value): value is TellableValue => value.explain !== undefined)

const isByUser = ({ change }: Cause) => change.isByUser

const join = (statements: Conclusion['statements']): Sentence =>
  statements.flatMap(({ says }, i) => (i === 0 ? says : [' ', ...says]))

export const countWords = (says: Sentence): number => sentenceToText(says).trim().split(/\s+/).length

/** Prefers what the user's changes have done, and failures to successes. Otherwise the lab's order decides. */
function findMostImportantValue(tested: TestedRun, values: readonly TellableValue[]): TellableValue | undefined {
  const failure = values.find(({ isBad }) => isBad)
  const altered = values.flatMap((value) => {
    const causes = findCauses(tested, value).filter(isByUser)
    const isAboutFailure = value.isBad || causes.some(({ without }) => without?.isBad)
    if (causes.length === 0 || (failure && !isAboutFailure)) return []
    // A fault that shortens one time and lengthens another must not look like a gain.
    return { value, isMinor: !isAboutFailure && causes.every((cause) => isHelpfulFault(value, cause)) }
  })
  return (altered.find(({ isMinor }) => !isMinor) ?? altered[0])?.value ?? failure ?? values[0]
}

/** Returns the value that answers the user's question, or else the result of the user's last request. */
export function findAnswer(
  { run }: TestedRun,
  values: readonly TellableValue[],
  askedMeasure?: string,
): TellableValue | undefined {
  const asked = askedMeasure === undefined ? undefined : findOutcomeValue(values, askedMeasure)
  return asked ?? run.changes.flatMap(({ step }) => values.find(({ request }) => request === step.action) ?? []).at(-1)
}

/** Returns the wordings of one value, from the most complete to the shortest. */
function stateValue(protocol: AnyProtocol, tested: TestedRun, value: TellableValue) {
  const causes = value.namesItsCause ? [] : findCauses(tested, value)
  const explanation = value.explain(causes)
  const { mechanism, lostMessage } = explanation
  const outcome = (value.isBad ? wrongValueInSentence : changedValueInSentence)(explanation.outcome)
  const faults = selectNamedFaults(tested.run, value, causes)
  // A setting or a request acts through the protocol, so the mechanism says more than its name.
  const named = faults.length > 0 || mechanism ? faults : causes
  const isEachEnough = tested.experiments.some(
    ({ repeated, sameWithEachIds }) =>
      sameWithEachIds?.has(value.id) && named.length > 1 && named.every((cause) => cause.repeated === repeated),
  )
  const reasons = (named.length > 0 ? [false, true] : []).map((isBrief) =>
    describeFaults({ protocol, run: tested.run, lostMessage, isBrief, isEachEnough }, named),
  )
  // A fault that prevents a failure is a lucky accident, and not a remedy.
  const isLucky =
    value.isBad === false &&
    faults.length > 0 &&
    faults.every((cause) => cause.without?.isBad && isHelpfulFault(value, cause))
  const blamed = reasons.map((reason) => say`${outcome}, ${isLucky ? 'but only ' : ''}${reason}.`)
  const explained = !mechanism
    ? []
    : blamed.length > 0
      ? blamed.map((start) => say`${start} ${capitalizeSentence(mechanism)}.`)
      : [say`${outcome}, because ${mechanism}.`]
  const shorter = explanation.written ? [explanation.written] : [...blamed, say`${outcome}.`]
  return { explanation, wordings: [...explained, ...shorter] }
}

const capitalizeSentence = ([first = '', ...rest]: Sentence): Sentence => [
  // A name such as "w2" or "stabilize()" keeps its case.
  typeof first === 'string' ? first.replace(/^[a-z]+(?![\w(.])/, capitalize) : first,
  ...rest,
]

/** If a function that the user wrote, such as a map function, has failed by the end of the run, returns the error. */
export function describeUserCodeFailure(protocol: AnyProtocol, recording: Recording): Sentence | undefined {
  const failure = recording.complete && protocol.progress?.userCodeFailure?.(recording.frame(recording.length))
  return failure ? [sentenceToText(failure.says).replace(/[.]?$/, '.')] : undefined
}
