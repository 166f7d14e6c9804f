import type { OperationId } from '../../../engine/kernel/role.ts'
import { sentenceToText } from '../../../engine/kernel/role.ts'
import { mentionClient } from '../../../protocols/quorum/words.ts'
import type { StepPositions } from '../../../scene/stepAxis.ts'
import { formatStepNumber } from '../../../scene/stepNumber.ts'
import { cut } from '../words.ts'
import { type ConflictOperation, conflictOf, type Precedence } from './conflict.ts'
import type { HistoryOperation, Standing } from './operations.ts'

/** Longer names and values are truncated in a sentence. */
const LONGEST = 14

const textOf = ({ value, valueText }: Named) => cut(valueText ?? value ?? 'NIL', LONGEST)

const clientText = ({ client }: Named) => sentenceToText(mentionClient(cut(client, LONGEST)))

type Named = Pick<ConflictOperation, 'client' | 'verb' | 'place' | 'value' | 'valueText'>

/**
 * An operation in a sentence: "the write of 1 by client alice", "the 2nd read by client bob". If the reads are not numbered and the
 * sentence mentions earlier reads of the same client: "the later read by client bob", "the last read by client bob".
 */
function nameOf(one: Named, ...earlier: readonly Named[]): string {
  const client = clientText(one)
  if (one.verb === 'put') return `the write of ${textOf(one)} by ${client}`
  if (one.place !== undefined) return `the ${one.place} read by ${client}`
  const gets = earlier.filter((other) => other.verb === 'get' && other.client === one.client).length
  return `the ${gets === 0 ? '' : gets === 1 ? 'later ' : 'last '}read by ${client}`
}

/** "the write of 1 by client alice completed", "the read by client bob returned 1". */
const done = (one: Named) =>
  one.verb === 'put' ? `${nameOf(one)} completed` : `${nameOf(one)} returned ${textOf(one)}`

const capitalize = (text: string) => text.charAt(0).toUpperCase() + text.slice(1)

/** Explains why the operations with the ids in `violation` are not linearizable. */
export function whyText(violation: readonly OperationId[], operations: readonly HistoryOperation[]): string {
  const set = new Set(violation)
  return violationText(
    // An operation that did not return ok may take effect at any later time.
    operations.filter(({ id }) => set.has(id)).map((one) => (one.ok ? one : { ...one, end: Infinity })),
  )
}

/** Explains in a few sentences why some operations on one key are not linearizable. */
export function violationText(operations: readonly ConflictOperation[]): string {
  const conflict = conflictOf(operations)
  switch (conflict?.kind) {
    case 'invented':
      return `${capitalize(done(conflict.get))}, but no client wrote that value.`
    case 'early':
      return `${capitalize(done(conflict.get))} before ${nameOf(conflict.put)} had even begun.`
    case 'nil': {
      const get = nameOf(conflict.get, conflict.done)
      return `${capitalize(done(conflict.done))} before ${get} began. Yet the later read returned the older value ${textOf(conflict.get)}.`
    }
    case 'crossed':
      return crossedText(conflict.one, conflict.other)
    case undefined:
      return `The marked operations are not linearizable. In every order that fits their start and end times, at least one operation returns a wrong result.`
  }
}

function crossedText(one: Precedence, other: Precedence): string {
  if (one.next === other.done) return between(one, other)
  if (other.next === one.done) return between(other, one)
  return `${firstOf(one)} ${firstOf(other)} These two orders contradict each other.`
}

/**
 * Explains the case in which an operation lies between two operations on another value, the second of which is a get.
 */
function between({ done: before, next: middle }: Precedence, { next: last }: Precedence): string {
  const get = nameOf(last, before, middle)
  return `Value ${textOf(middle)} replaced ${textOf(last)}, because ${done(before)} before ${nameOf(middle, before)} began. Yet ${get} began after both operations and returned ${textOf(last)}.`
}

/** Explains which of two values must be older, and why. */
function firstOf({ done: before, next }: Precedence): string {
  const later = next.verb === 'put' ? nameOf(next) : `a read of ${textOf(next)} by ${clientText(next)}`
  return `The value ${textOf(before)} must be older than ${textOf(next)}, because ${done(before)} before ${later} began.`
}

/** Describes an operation for screen readers: "bob: get → NIL, called at step 10, returned at step 16". */
export function intervalText(one: HistoryOperation, standing: Standing, places: StepPositions): string {
  const call = formatStepNumber(places, one.call)
  const asked = `${one.client}: ${standing === 'ok' || standing === 'unknown' ? one.label : one.asked}`
  if (standing === 'future') return `${asked}, will be called at step ${call}`
  if (standing === 'pending') return `${asked}, called at step ${call}, still pending`
  return `${asked}, called at step ${call}, returned at step ${formatStepNumber(places, one.end)}`
}
