// The only way from a value to a change that may be blamed for it.

import { greatest } from 'd3-array'
import { distinctItems, findById } from '../../engine/text/collections.ts'
import type { Cause, FinishedRun, RunChange, StoryValue } from '../story/labStory.ts'
import { formatReading, numberOfReading, type OutcomeValue } from '../story/outcome.ts'
import type { OutcomeDifference, TestedRun } from './experiment.ts'
import { FAULT_ACTIONS, isFault, isRecovery } from './faultActions.ts'

/** Any change shifts the random latencies, so a smaller difference in time says nothing about the change. */
const MIN_RELATIVE_TIME_DIFFERENCE = 0.05

type ComparedValues = Pick<OutcomeDifference, 'value' | 'without'>

/** Returns how much a change has raised a number. Returns 0 unless both runs have a number. */
function measureIncrease({ value, without }: ComparedValues): number {
  const [now, other] = [value, without].map((one) => one && numberOfReading(one.reading))
  return now === undefined || other === undefined ? 0 : now - other
}

export function isSubstantial({ value, without }: ComparedValues): boolean {
  if (value === undefined || without === undefined) return value?.isBad === true
  if (value.reading.type !== 'time' || without.reading.type !== 'time' || !value.isBad !== !without.isBad) return true
  const longer_us = Math.max(value.reading.time_us, without.reading.time_us)
  return Math.abs(measureIncrease({ value, without })) >= MIN_RELATIVE_TIME_DIFFERENCE * longer_us
}

/** Whether a difference explains a value. A failure is not explained by a run that fails in another way. */
export const isDecisive = (compared: ComparedValues): boolean =>
  isSubstantial(compared) && !(compared.value?.isBad && compared.without?.isBad)

/** A later change may have the same effect in a run without the real cause, but it came too late in this run. */
export const isBeforeValue = ({ step }: RunChange, value: OutcomeValue | undefined): boolean =>
  (step?.index ?? 0) <= (value?.settledStep ?? Infinity)

/** Whether a success differs in a repetition because it happens later there, and so meets a fault that it escapes here. */
function meetsLaterFault(
  { recording, scenario }: FinishedRun,
  repeated: FinishedRun,
  { value, without }: ComparedValues,
): boolean {
  if (value?.settledStep === undefined || value.isBad || without === undefined) return false
  const later = recording.steps
    .slice(value.settledStep)
    .flatMap(({ action = -1 }) => (FAULT_ACTIONS.has(scenario.actions[action]?.do ?? '') ? action : []))
  return repeated.recording.steps
    .slice(0, without.settledStep)
    .some(({ action }) => action !== undefined && later.includes(repeated.idOfAction(action)))
}

/** Whether a value would be different without the user's changes, but with all faults of the lesson. */
export function isAlteredByUser(tested: TestedRun, value: StoryValue): boolean {
  const ofUser = tested.experiments.filter(({ changes }) => changes.every(({ isByUser }) => isByUser))
  return findCauses(tested, value).some((cause) => ofUser.some(({ repeated }) => repeated === cause.repeated))
}

/** Returns the changes that have altered a value, the user's changes first. */
export function findCauses({ run, experiments }: TestedRun, value: StoryValue): Cause[] {
  const altersAlone = (change: RunChange, mustCure: boolean) =>
    experiments.some(
      ({ changes, explainedIds, differences }) =>
        changes.length === 1 &&
        changes[0] === change &&
        explainedIds.has(value.id) &&
        !(mustCure && findById(differences, value.id)?.without?.isBad),
    )
  const altering = experiments.flatMap(({ changes, repeated, differences, explainedIds }) => {
    // If one of several changes alters the value alone, the others are not needed for that value.
    // A partition that another has replaced is not the cause of a failure that remains without it.
    const mustCure = value.isBad === true && changes.filter(({ action }) => action?.do === 'partition').length > 1
    if (changes.length > 1 && changes.some((change) => altersAlone(change, mustCure))) return []
    const difference = explainedIds.has(value.id) ? differences.find(({ id }) => id === value.id) : undefined
    if (difference === undefined || !isSubstantial(difference) || meetsLaterFault(run, repeated, difference)) return []
    return changes
      .filter((change) => isBeforeValue(change, value))
      .map((change): Cause => ({ change, repeated, without: difference.without }))
  })
  if (!value.isBad) {
    // Without a fault of the lesson, the user's request falls between other events of its script.
    const isRequestInLesson =
      run.builtIn && value.about === 'request' && run.changes.some(({ step }) => step.action === value.request)
    if (isRequestInLesson && !altering.some(({ change }) => change.isByUser)) return []
    const isRemedy = ({ change, without }: Cause) => isRecovery(change) && without?.isBad === true
    // A state such as "only one node is left" needs all its faults, but a number is compared with the lesson's own.
    const needsAll = value.reading.type === 'text' && altering.some(({ change }) => change.isByUser && isFault(change))
    return keepSameDirection(value, preferWhere(needsAll ? altering : preferCausesOfUser(altering), isRemedy))
  }
  const isOtherThanRecovery = ({ change }: Cause) => !isRecovery(change)
  const isDecisiveCause = ({ without }: Cause) => !without?.isBad
  // The lesson's fault can cause a failure, and the user's fault can decide whether it is a timeout or no result at all.
  const isUserBlamed = altering.some((cause) => cause.change.isByUser && isDecisiveCause(cause))
  const decidesKind = ({ change }: Cause) =>
    !isUserBlamed && value.reading.type === 'text' && change.isByUser && isFault(change)
  const needed = altering.filter((cause) => isDecisiveCause(cause) || decidesKind(cause))
  // A recovery is named only if nothing else that the user did is to blame.
  const hasOtherCauseOfUser = needed.some((cause) => cause.change.isByUser && isOtherThanRecovery(cause))
  const isNamed = (cause: Cause) => isOtherThanRecovery(cause) || (cause.change.isByUser && !hasOtherCauseOfUser)
  if (altering.some(isDecisiveCause)) return preferWhere(needed, isNamed)
  // A recovery that makes a failure smaller is not its cause.
  return keepSameDirection(value, altering.filter(isOtherThanRecovery))
}

/** A user's fault and a lesson's fault that are each enough share a repetition, so both are kept. */
const preferCausesOfUser = (causes: Cause[]): Cause[] =>
  preferWhere(causes, ({ repeated }) => causes.some((other) => other.repeated === repeated && other.change.isByUser))

export const preferWhere = (causes: Cause[], test: (cause: Cause) => boolean): Cause[] =>
  causes.some(test) ? causes.filter(test) : causes

/** A crash makes a job longer, and a recovery makes it shorter again. One sentence cannot give both as the reason. */
function keepSameDirection(value: OutcomeValue, causes: Cause[]): Cause[] {
  const increaseOf = ({ without }: Cause) => measureIncrease({ value, without })
  const measured = causes.filter((cause) => increaseOf(cause) !== 0)
  const ofFaults = preferWhere(measured, ({ change }) => isFault(change))
  const largest = greatest(
    preferWhere(ofFaults, (cause) => !isHelpfulFault(value, cause)),
    (cause) => Math.abs(increaseOf(cause)),
  )
  return largest ? measured.filter((cause) => Math.sign(increaseOf(cause)) === Math.sign(increaseOf(largest))) : causes
}

/** Whether a fault has prevented a failure, or has shortened a time. */
export const isHelpfulFault = (value: OutcomeValue, { change, without }: Cause): boolean =>
  isFault(change) &&
  !value.isBad &&
  (without?.isBad === true || (value.reading.type === 'time' && measureIncrease({ value, without }) < 0))

/** Returns a phrase such as " instead of 7 s", or nothing unless the causes lead back to one number other than 0. */
export function formatInsteadOf(causes: readonly Cause<unknown>[]): string {
  const [{ repeated, without } = { repeated: undefined, without: undefined }] = causes
  const isOneNumber = without && without.reading.type !== 'text' && causes.every((one) => one.repeated === repeated)
  if (!isOneNumber || numberOfReading(without.reading) === 0) return ''
  const { reading } = without
  return ` instead of ${formatReading(reading.type === 'count' ? { ...reading, total: undefined } : reading)}`
}

/** Returns "only " if a count would be higher without a cause. Otherwise "because node 8 crashed" would follow a gain. */
export const formatOnlyIfLower = (count: number, causes: readonly Cause<unknown>[]): string =>
  causes.some(({ without }) => without && Number(numberOfReading(without.reading)) > count) ? 'only ' : ''

/** Returns a phrase such as " instead of v1", if a read returns one other value without the causes. */
export function formatOtherResult(causes: readonly Cause<unknown>[]): string {
  const [other, second] = distinctItems(causes.map(({ without }) => without && formatReading(without.reading)))
  const value = second === undefined ? /^Returns (.*?)(?: \(stale\))?$/.exec(other ?? '')?.[1] : undefined
  return value === undefined ? '' : ` instead of ${value}`
}
