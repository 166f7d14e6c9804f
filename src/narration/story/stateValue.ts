// Writes the sentences about one value.
import type { Sentence } from '../../engine/record/stepNote.ts'
import { haveSameItemsInOrder } from '../../engine/text/collections.ts'
import { capitalize } from '../../engine/text/plural.ts'
import type { TestedRun } from '../causes/experiment.ts'
import { isEventMissing } from '../causes/experimentEvidence.ts'
import { isFault } from '../causes/faultActions.ts'
import { describeFaults } from '../causes/faultClauses.ts'
import { findCauses } from '../causes/findCauses.ts'
import { selectNamedCauses } from '../causes/selectNamedCauses.ts'
import { changedValueInSentence, say, wrongValueInSentence } from '../sentence.ts'
import type { TellableValue } from './chooseValues.ts'
import type { AnyProtocol, Cause, RunChange, StoryValue, ValueExplanation } from './labStory.ts'

export interface Statement {
  readonly value?: StoryValue
  readonly explanation: ValueExplanation
  readonly blamed: readonly RunChange[]
  /** The wordings, from the shortest to the most preferred. */
  readonly wordings: readonly Sentence[]
}

/** @param previous the statement before this one. Only the first statement has a mechanism. */
export function stateValue(
  protocol: AnyProtocol,
  tested: TestedRun,
  value: TellableValue,
  previous?: Statement,
): Statement {
  const all = value.namesItsCause ? [] : findCauses(tested, value)
  const explanation = value.explain(all)
  const causes = selectNamedCauses(tested.run, value, all)
  const blamed = causes.map(({ change }) => change)
  const outcome = (value.isBad ? wrongValueInSentence : changedValueInSentence)(explanation.outcome)
  const alone = explanation.written ?? say`${outcome}.`
  const statement = { value, explanation, blamed }
  const blame = (some: readonly Cause[], isBrief: boolean) =>
    some.length > 0 ? say`${outcome}, ${describeFaults({ protocol, run: tested.run, isBrief }, some)}.` : alone
  // If space is short, the user's own changes are named, and the lesson's faults stay in the table.
  const ofUser = causes.filter(({ change }) => change.isByUser)
  const fewer = ofUser.length > 0 ? ofUser : causes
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

export const capitalizeSentence = ([first = '', ...rest]: Sentence): Sentence => [
  // A name such as "w2" or "stabilize()" keeps its case.
  typeof first === 'string' ? first.replace(/^[a-z]+(?![\w(.])/, capitalize) : first,
  ...rest,
]
