// Writes the conclusion of a run.

import type { Recording } from '../../engine/record/recording.ts'
import { type Sentence, sentenceToText } from '../../engine/record/stepNote.ts'
import { haveSameItemsInOrder, maxOverItems } from '../../engine/text/collections.ts'
import { capitalize } from '../../engine/text/plural.ts'
import { describeNoEffect } from '../causes/describeNoEffect.ts'
import type { TestedRun } from '../causes/experiment.ts'
import { isEventMissing } from '../causes/experimentEvidence.ts'
import { isFault } from '../causes/faultActions.ts'
import { describeFaults } from '../causes/faultClauses.ts'
import { findCauses, selectNamedCauses } from '../causes/findCauses.ts'
import { changedValueInSentence, say, wrongValueInSentence } from '../sentence.ts'
import {
  findAnswer,
  isLostData,
  listAlteredValues,
  listTellableValues,
  rankOfValue,
  sortByImportance,
  type TellableValue,
} from './chooseValues.ts'
import type { AnyProtocol, Cause, RunChange, StoryValue, ValueExplanation } from './labStory.ts'

export const MAX_CONCLUSION_WORDS = 40
const MAX_SENTENCES = 3

export interface Conclusion
  extends Omit<ValueExplanation, 'outcome' | 'mechanisms' | 'detail' | 'written' | 'redundantAfter'> {
  readonly says: Sentence
  /** The parts of `says` that are about a value. */
  readonly statements: readonly { readonly value: StoryValue; readonly says: Sentence }[]
}

interface Statement {
  readonly value?: StoryValue
  readonly explanation: ValueExplanation
  readonly blamed: readonly RunChange[]
  /** The wordings, from the shortest to the most preferred. */
  readonly wordings: readonly Sentence[]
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

function listStatements(
  protocol: AnyProtocol,
  tested: TestedRun,
  askedMeasure: string | undefined,
): Record<'required' | 'optional', Statement[]> {
  const values = listTellableValues(tested)
  const altered = listAlteredValues(tested, values)
  const failures = sortByImportance(values.filter(({ isBad }) => isBad))
  const answer = findAnswer(tested, values, askedMeasure)
  const isAnswerToChange = tested.run.changes.some(({ step }) => step.action === answer?.request)
  const hasNoEffect = altered.length === 0 && !isAnswerToChange && (!answer || askedMeasure === undefined)
  const noEffect = hasNoEffect && values.length > 0 ? describeNoEffect(protocol, tested) : undefined
  const lead = answer ?? altered[0] ?? (noEffect ? undefined : (failures[0] ?? values[0]))
  const required = lead ? [stateValue(protocol, tested, lead)] : []
  const optional: Statement[] = []
  if (noEffect) {
    const explanation = { kind: 'noEffect', outcome: '' }
    const list = lead ? optional : required
    list.push({ explanation, blamed: [], wordings: [capitalizeSentence(noEffect)] })
  }
  for (const value of failures) {
    const told = [...required, ...optional]
    const toldFailures = told.flatMap((statement) => (statement.value?.isBad ? statement.value : []))
    const isNews = tested.withoutUser ? altered.includes(value) : toldFailures.length === 0
    const isOfNewRank = toldFailures.every((other) => rankOfValue(other) !== rankOfValue(value))
    if (value === lead || !(isLostData(value) || (isNews && isOfNewRank))) continue
    const statement = stateValue(
      protocol,
      tested,
      value,
      told.findLast((one) => one.value),
    )
    const { kind, redundantAfter } = statement.explanation
    if (told.some(({ explanation }) => explanation.kind === kind || explanation.kind === redundantAfter)) continue
    // An answer must not hide a failure.
    const list = isLostData(value) || toldFailures.length === 0 ? required : optional
    list.push(statement)
  }
  return { required, optional }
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

/** @param previous the statement before this one. Only the first statement has a mechanism. */
function stateValue(protocol: AnyProtocol, tested: TestedRun, value: TellableValue, previous?: Statement): Statement {
  const all = value.namesItsCause ? [] : findCauses(tested, value)
  const explanation = value.explain(all)
  const causes = selectNamedCauses(tested.run, value, all)
  const blamed = causes.map(({ change }) => change)
  const outcome = (value.isBad ? wrongValueInSentence : changedValueInSentence)(explanation.outcome)
  const alone = explanation.written ?? say`${outcome}.`
  const statement = { value, explanation, blamed }
  const isEachEnough = tested.experiments.some(
    ({ repeated, sameWithEachIds }) =>
      sameWithEachIds?.has(value.id) && causes.length > 1 && causes.every((cause) => cause.repeated === repeated),
  )
  const blame = (some: readonly Cause[], isBrief: boolean) =>
    some.length > 0
      ? say`${outcome}, ${describeFaults({ protocol, run: tested.run, isBrief, isEachEnough }, some)}.`
      : alone
  // If space is short, the user's own changes are named, and the lesson's faults stay in the table.
  const ofUser = causes.filter(({ change }) => change.isByUser)
  const fewer = ofUser.length > 0 && !isEachEnough ? ofUser : causes
  const [brief, full] = [blame(fewer, true), blame(causes, false)]
  if (previous)
    return { ...statement, wordings: haveSameItemsInOrder(blamed, previous.blamed) ? [alone] : [alone, brief, full] }
  const explain = (start: Sentence, some: readonly Cause[]) => {
    const mechanism = findMechanism(protocol, tested, explanation, some)
    return mechanism ? [say`${start} ${capitalizeSentence(mechanism)}.`] : []
  }
  const explained = explain(full, causes)
  // A mechanism says more than the details of a message, but less than the groups of a partition.
  const hasPartition = blamed.some(({ action }) => action?.do === 'partition')
  const shorter =
    hasPartition || explained.length === 0 ? [] : [...explain(brief, fewer), ...explain(blame(causes, true), causes)]
  if (explanation.written)
    return { ...statement, wordings: causes.length > 0 ? [alone, ...shorter, ...explained] : [alone] }
  return { ...statement, wordings: [alone, brief, full, ...shorter, ...explained] }
}

/** Returns an event of this run that the run without a cause lacks. Without causes, there is no such run to consult. */
function findMechanism(
  protocol: AnyProtocol,
  { run }: TestedRun,
  { mechanisms = [], detail, written }: ValueExplanation,
  causes: readonly Cause[],
): Sentence | undefined {
  if (causes.length === 0 || written) return mechanisms[0]?.says ?? detail
  // If the sentence names a fault, the mechanism must belong to a fault too.
  const faults = causes.filter(({ change }) => isFault(change))
  return mechanisms.find((event) =>
    (faults.length > 0 ? faults : causes).some(({ repeated }) => isEventMissing(protocol, run, event, repeated)),
  )?.says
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
