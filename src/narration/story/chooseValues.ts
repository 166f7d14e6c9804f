// Chooses the values that a conclusion states, and their order.

import { idsOfItems } from '../../engine/text/collections.ts'
import type { TestedRun } from '../causes/experiment.ts'
import { isRecovery } from '../causes/faultActions.ts'
import { findCauses, isAlteredByUser, isHelpfulFault, isSubstantial } from '../causes/findCauses.ts'
import type { FinishedRun, StoryValue } from './labStory.ts'
import { findOutcomeValue } from './outcome.ts'

export type TellableValue = StoryValue & Required<Pick<StoryValue, 'explain'>>

const ORDER = ['request', 'data', 'stuckWork', undefined] as const

/** Data that is safe and work that is not stuck are no more important than the structure. */
export const rankOfValue = ({ about, isBad }: StoryValue): number =>
  ORDER.indexOf(about === 'request' || isBad ? about : undefined)

export const isLostData = ({ about, isBad }: StoryValue): boolean => about === 'data' && isBad === true

/** Returns the values in the lab's order. */
export const listTellableValues = ({ outcome }: TestedRun): TellableValue[] =>
  outcome.filter((value): value is TellableValue => value.explain !== undefined)

/** Within one rank, failures come first, and then the lab's order decides. */
export const sortByImportance = (values: readonly TellableValue[]): TellableValue[] =>
  values.toSorted((a, b) => rankOfValue(a) - rankOfValue(b) || Number(!a.isBad) - Number(!b.isBad))

/** The requests of a user's own file are the user's. A counterexample asks about its violation instead. */
const isOwnFile = ({ builtIn, scenario }: FinishedRun): boolean =>
  builtIn === undefined && scenario.expect.every(({ outcome }) => outcome !== 'violated')

/** Returns the value that answers the user's question, or else the result of the user's last request. */
export function findAnswer(
  { run }: TestedRun,
  values: readonly TellableValue[],
  askedMeasure?: string,
): TellableValue | undefined {
  const asked = findOutcomeValue(values, askedMeasure ?? '') ?? values.find(({ isAlwaysFirst }) => isAlwaysFirst)
  const added = run.changes.flatMap(({ step }) => values.find(({ request }) => request === step.action) ?? []).at(-1)
  if (asked || added || !isOwnFile(run)) return asked ?? added
  const byAction = Map.groupBy(
    values.filter(({ about }) => about === 'request'),
    ({ request }) => request,
  )
  const last = run.recording.steps.findLast(({ action }) => action !== undefined && byAction.has(action))
  return last && byAction.get(last.action)?.[0]
}

/** Returns the values that the user's changes have altered, the most important first. */
export function listAlteredValues(tested: TestedRun, values: readonly TellableValue[]): TellableValue[] {
  const differing = new Set(idsOfItems(tested.withoutUser?.differences.filter(isSubstantial) ?? []))
  const altered = values.flatMap((value) => {
    if (!isAlteredByUser(tested, value)) return []
    const causes = findCauses(tested, value)
    const isRemedied = causes.some(({ without }) => without?.isBad)
    // A recovery that only undoes the user's own crash has gained nothing.
    const isUndone = tested.withoutUser && !differing.has(value.id) && causes.every(({ change }) => isRecovery(change))
    if (isUndone && !value.isBad && !isRemedied) return []
    // A fault that shortens one time and lengthens another must not look like a gain.
    const isMinor = !value.isBad && !isRemedied && causes.every((cause) => isHelpfulFault(value, cause))
    const importance = value.isBad ? 0 : isRemedied ? 1 : isMinor ? 3 : 2
    return { value, order: 4 * rankOfValue(value) + importance }
  })
  // Changes of different kinds can alter a value together, although no experiment singles one of them out.
  if (altered.length === 0) return sortByImportance(values.filter(({ id }) => differing.has(id)))
  return altered.sort((a, b) => a.order - b.order).map(({ value }) => value)
}
