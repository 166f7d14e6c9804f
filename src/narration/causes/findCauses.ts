// The only way from a value to a change that may be blamed for it.
import { greatest } from 'd3-array'
import type { Cause, FinishedRun, RunChange } from '../story/labStory.ts'
import { formatReading, numberOfReading, type OutcomeValue } from '../story/outcome.ts'
import type { OutcomeDifference, TestedRun } from './experiment.ts'
import { isFault, isRecovery, isSlowdown } from './faultActions.ts'

/** Any change shifts the random latencies, so a smaller difference in time says nothing about the change. */
const MIN_RELATIVE_TIME_DIFFERENCE = 0.05

type ComparedValues = Pick<OutcomeDifference, 'value' | 'without'>

/** Returns how much a change has raised a number. Returns 0 unless both runs have a number. */
function measureIncrease({ value, without }: ComparedValues): number {
  const [now, other] = [value, without].map((one) => one && numberOfReading(one.reading))
  return now === undefined || other === undefined ? 0 : now - other
}

function isSubstantial({ value, without }: ComparedValues): boolean {
  if (value === undefined || without === undefined) return value?.isBad === true
  if (value.reading.type !== 'time' || without.reading.type !== 'time' || !value.isBad !== !without.isBad) return true
  const longer_us = Math.max(value.reading.time_us, without.reading.time_us)
  return Math.abs(measureIncrease({ value, without })) >= MIN_RELATIVE_TIME_DIFFERENCE * longer_us
}

/** Whether a difference explains a value. A failure is not explained by a run that fails in another way. */
export const isDecisive = (compared: ComparedValues): boolean =>
  isSubstantial(compared) && !(compared.value?.isBad && compared.without?.isBad)

/** Returns the changes that have altered a value, the user's changes first. */
export function findCauses({ experiments }: TestedRun, value: OutcomeValue): Cause[] {
  const altersAlone = (change: RunChange) =>
    experiments.some(
      ({ changes, explainedIds }) => changes.length === 1 && changes[0] === change && explainedIds.has(value.id),
    )
  const altering = experiments.flatMap(({ changes, repeated, differences, explainedIds }) => {
    // If one of several changes alters the value alone, the others are not needed for that value.
    if (changes.length > 1 && changes.some(altersAlone)) return []
    const difference = explainedIds.has(value.id) ? differences.find(({ id }) => id === value.id) : undefined
    if (difference === undefined || !isSubstantial(difference)) return []
    return changes.map((change): Cause => ({ change, repeated, without: difference.without }))
  })
  if (!value.isBad) {
    const isRemedy = ({ change, without }: Cause) => isRecovery(change) && without?.isBad === true
    // A state such as "only one node is left" needs all its faults, but a number is compared with the lesson's own.
    const needsAll = value.reading.type === 'text' && altering.some(({ change }) => change.isByUser && isFault(change))
    return keepSameDirection(value, preferWhere(needsAll ? altering : preferCausesOfUser(altering), isRemedy))
  }
  const isOtherThanRecovery = ({ change }: Cause) => !isRecovery(change)
  const isDecisiveCause = ({ without }: Cause) => !without?.isBad
  // One fault can cause a failure, and another fault can decide whether it is a timeout or no result at all.
  const decidesKind = ({ change }: Cause) => value.reading.type === 'text' && change.isByUser && isFault(change)
  const needed = altering.filter((cause) => isDecisiveCause(cause) || decidesKind(cause))
  if (altering.some(isDecisiveCause)) return preferWhere(needed, isOtherThanRecovery)
  // A recovery that makes a failure smaller is not its cause.
  return keepSameDirection(value, altering.filter(isOtherThanRecovery))
}

/**
 * Returns the faults and recoveries that a sentence names. It omits those that only keep a request or a job running until
 * another fault strikes: a slowdown without which the run ends first, and everything before the crash of the
 * requesting node.
 */
export function selectNamedFaults({ recording }: FinishedRun, value: OutcomeValue, causes: readonly Cause[]): Cause[] {
  const faults = causes.filter(({ change }) => isFault(change) || isRecovery(change))
  const requester = recording.steps.find(({ action }) => action !== undefined && action === value.request)
  const crashesRequester = ({ change: { step }, repeated }: Cause) =>
    step?.kind === 'crash' &&
    step.node === requester?.node &&
    faults.every((other) => other.change.step === step || other.repeated !== repeated)
  const onlyProlongs = ({ change, repeated }: Cause) =>
    isSlowdown(change) && faults.some((other) => isAfterEnd(other.change, repeated))
  return preferWhere(preferWhere(faults, crashesRequester), (cause) => !onlyProlongs(cause))
}

/** A repetition schedules a fault by its time alone if the run would otherwise end before that fault. */
const isAfterEnd = ({ action, actionIndex }: RunChange, repeated: FinishedRun): boolean =>
  action?.at_step !== undefined &&
  repeated.scenario.actions.some(({ at_step }, i) => repeated.idOfAction(i) === actionIndex && at_step === undefined)

/** A user's fault and a lesson's fault that are each enough share a repetition, so both are kept. */
const preferCausesOfUser = (causes: Cause[]): Cause[] =>
  preferWhere(causes, ({ repeated }) => causes.some((other) => other.repeated === repeated && other.change.isByUser))

const preferWhere = (causes: Cause[], test: (cause: Cause) => boolean): Cause[] =>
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
