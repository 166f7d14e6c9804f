import {
  doAllResultChecksPass,
  type RunResultSnapshot,
  valueAtResultPath,
} from '../../../../engine/run/resultSnapshot.ts'
import type { RunResultCheck } from '../../../../engine/scenario/scenario.ts'
import { toCanonicalJson } from '../../../../engine/text/canonical.ts'
import { isObjectOrArray } from '../../../../engine/text/collections.ts'
import { fieldsOf } from '../../../../engine/text/fields.ts'

const MAX_PROPOSED_CHECKS = 4
const MAX_FALLBACK_CHECKS = 2
const MAX_LISTED_VALUES = 300
/** A longer value or path would be unreadable in the editor. */
const MAX_TEXT_LENGTH = 120
/** Only this many items of a list are searched for changes, so that a very large cluster stays fast. */
const MAX_LIST_ITEMS = 2_000

/** Times are never proposed as checks, because they change in almost every step. */
const isClockField = (name: string) => name.endsWith('_us')

const isScalar = (value: unknown) => value === null || ['string', 'number', 'boolean'].includes(typeof value)

/** Whether a value is simple and short enough to be the expected value of a key step's check. */
function isCheckableValue(value: unknown): boolean {
  return (Array.isArray(value) ? value : [value]).every(isScalar) && JSON.stringify(value).length <= MAX_TEXT_LENGTH
}

export const readActualValueForCheck = ({ path }: Pick<RunResultCheck, 'path'>, result: RunResultSnapshot): unknown =>
  valueAtResultPath(result, path.split('.')) ?? null

export const doesRunResultPassCheck = (check: RunResultCheck, result: RunResultSnapshot): boolean =>
  doAllResultChecksPass({ check: [check] }, result)

/**
 * Proposes the values that a key step should check to verify its headline. The first choice is the values that differ
 * from the previous result. The second choice is the nodes involved in the step's event, and the third choice is the
 * first few values of the result.
 */
export function proposeKeyStepChecks(
  result: RunResultSnapshot,
  previous: RunResultSnapshot | undefined,
): RunResultCheck[] {
  const { event, ...state } = result
  const { node, from } = fieldsOf(event)
  const firstPassing = (checks: Iterable<RunResultCheck>, max: number) => {
    const found: RunResultCheck[] = []
    for (const check of checks) {
      if (check.path.length <= MAX_TEXT_LENGTH && doesRunResultPassCheck(check, result)) found.push(check)
      if (found.length === max) break
    }
    return found
  }
  const candidates = [
    previous === undefined ? [] : firstPassing(listChangedValues(state, previous, []), MAX_PROPOSED_CHECKS),
    firstPassing(listChangedValues({ event: { node, from } }, undefined, []), MAX_FALLBACK_CHECKS),
    firstPassing(listChangedValues(state, undefined, []), MAX_FALLBACK_CHECKS),
  ]
  return candidates.find(({ length }) => length > 0) ?? []
}

/** Lists the first values of a result, each as a check that passes. */
export function listCheckableValues({ event: _event, ...state }: RunResultSnapshot): RunResultCheck[] {
  return [...listChangedValues(state, undefined, [])].slice(0, MAX_LISTED_VALUES)
}

function* listChangedValues(value: unknown, before: unknown, path: readonly string[]): Generator<RunResultCheck> {
  if (value === before || value === undefined) return
  if (isCheckableValue(value)) {
    const isNewAndEmpty = before === undefined && (value === null || (Array.isArray(value) && value.length === 0))
    if (!isNewAndEmpty && toCanonicalJson(value) !== toCanonicalJson(before)) {
      yield { path: path.join('.'), equals: roundValueOfKeyStepCheck(value) }
    }
    return
  }
  if (!isObjectOrArray(value)) return
  if (Array.isArray(value)) yield* listChangedValues(value.length, fieldsOf(before).length, [...path, 'length'])
  const fieldsBefore = new Map(listFields(before))
  for (const [name, field] of listFields(value)) {
    const repeatsPath = String(field) === path.at(-1) && (name === 'id' || name === 'name')
    if (!repeatsPath && !isClockField(name)) yield* listChangedValues(field, fieldsBefore.get(name), [...path, name])
  }
}

/** Returns the entries of an object or array. As in a check's path, an array item is keyed by its id, name or index. */
function listFields(value: unknown): [string, unknown][] {
  if (!Array.isArray(value)) return Object.entries(fieldsOf(value))
  return value.slice(0, MAX_LIST_ITEMS).map((item, i) => {
    const { id, name } = fieldsOf<{ id: string | number; name: string }>(item)
    return [String(id ?? name ?? i), item]
  })
}

/**
 * Rounds a number to three decimal places. A check with the rounded number still passes, because a check compares only
 * as many decimal places as its expected value has.
 */
export function roundValueOfKeyStepCheck(value: unknown): unknown {
  return typeof value === 'number' ? Number(value.toFixed(3)) : value
}
