import type { OperationId } from '../../../engine/kernel/role.ts'
import { sentenceToText } from '../../../engine/record/stepNote.ts'
import { capitalize } from '../../../engine/text/plural.ts'
import { clientInSentence } from '../../../narration/quorum/phrases.ts'
import { truncateLabel } from '../../../scene/graphics/fitText.ts'
import { formatStepNumber } from '../../../scene/stepNumber.ts'
import type { StepToTimelinePositionMapping } from '../../../scene/timeline/stepAxis.ts'
import { type ConflictingOperation, findLinearizabilityConflict, type NonOverlappingOperationPair } from './conflict.ts'
import type { HistoryOperationStatus, OperationOnKey } from './historyOperations.ts'

/** Longer names and values are truncated in a sentence. */
const MAX_NAME_LENGTH = 14

const textOf = ({ value, valueText }: ConflictingOperation) =>
  truncateLabel(valueText ?? value ?? 'NIL', MAX_NAME_LENGTH)

const clientText = ({ client }: ConflictingOperation) =>
  sentenceToText(clientInSentence(truncateLabel(client, MAX_NAME_LENGTH)))

/**
 * Names an operation in a sentence, such as "the write of 1 by client alice" or "the 2nd read by client bob".
 *
 * `earlier` holds the operations that the sentence has already mentioned. If they include a read by the same client,
 * and this read has no ordinal such as "2nd", it is called "the later read" or "the last read".
 */
function describeOperation(one: ConflictingOperation, ...earlier: readonly ConflictingOperation[]): string {
  const client = clientText(one)
  if (one.verb === 'put') return `the write of ${textOf(one)} by ${client}`
  if (one.place !== undefined) return `the ${one.place} read by ${client}`
  const gets = earlier.filter((other) => other.verb === 'get' && other.client === one.client).length
  return `the ${gets === 0 ? '' : gets === 1 ? 'later ' : 'last '}read by ${client}`
}

/** Returns a clause such as "the write of 1 by client alice completed" or "the read by client bob returned 1". */
const describeCompletion = (one: ConflictingOperation) =>
  `${describeOperation(one)} ${one.verb === 'put' ? 'completed' : `returned ${textOf(one)}`}`

/** Explains why the operations with the ids in `violation` are not linearizable. */
export function explainHistoryViolation(
  violation: readonly OperationId[],
  operations: readonly OperationOnKey[],
): string {
  return explainConflictingOperations(
    // An operation that did not return ok may take effect at any later time.
    operations
      .filter(({ id }) => violation.includes(id))
      .map((operation) => (operation.ok ? operation : { ...operation, end: Infinity })),
  )
}

/** Explains in a few sentences why some operations on one key are not linearizable. */
export function explainConflictingOperations(operations: readonly ConflictingOperation[]): string {
  const conflict = findLinearizabilityConflict(operations)
  switch (conflict?.kind) {
    case 'invented':
      return `${capitalize(describeCompletion(conflict.get))}, but no client wrote that value.`
    case 'early':
      return `${capitalize(describeCompletion(conflict.get))} before ${describeOperation(conflict.put)} had even begun.`
    case 'nil': {
      const get = describeOperation(conflict.get, conflict.done)
      return `${capitalize(describeCompletion(conflict.done))} before ${get} began. Yet ${conflict.done.verb === 'put' ? 'that' : 'the later'} read returned the older value ${textOf(conflict.get)}.`
    }
    case 'crossed': {
      const { one, other } = conflict
      if (one.next === other.done) return explainOverwrittenValue(one, other)
      if (other.next === one.done) return explainOverwrittenValue(other, one)
      return `${explainValueOrder(one)} ${explainValueOrder(other)} These two orders contradict each other.`
    }
    case undefined:
      return `The marked operations are not linearizable. In every order that fits their start and end times, at least one operation returns a wrong result.`
  }
}

/**
 * Explains this pattern: an operation on value A, then an operation on value B, and then a get that returns A again.
 */
function explainOverwrittenValue(
  { done: before, next: middle }: NonOverlappingOperationPair,
  { next: last }: NonOverlappingOperationPair,
): string {
  const get = describeOperation(last, before, middle)
  return `Value ${textOf(middle)} replaced ${textOf(last)}, because ${describeCompletion(before)} before ${describeOperation(middle, before)} began. Yet ${get} began after both operations and returned ${textOf(last)}.`
}

/** Explains which of two values must be older, and why. */
function explainValueOrder({ done: before, next }: NonOverlappingOperationPair): string {
  const later = next.verb === 'put' ? describeOperation(next) : `a read of ${textOf(next)} by ${clientText(next)}`
  return `The value ${textOf(before)} must be older than ${textOf(next)}, because ${describeCompletion(before)} before ${later} began.`
}

/** Describes an operation for screen readers: "bob: get → NIL, called at step 10, returned at step 16". */
export function describeOperationInHistory(
  one: OperationOnKey,
  status: HistoryOperationStatus,
  places: StepToTimelinePositionMapping,
): string {
  const call = formatStepNumber(places, one.call)
  const asked = `${one.client}: ${status === 'ok' || status === 'unknown' ? one.label : one.asked}`
  if (status === 'future') return `${asked}, will be called at step ${call}`
  if (status === 'pending') return `${asked}, called at step ${call}, still pending`
  return `${asked}, called at step ${call}, returned at step ${formatStepNumber(places, one.end)}`
}
