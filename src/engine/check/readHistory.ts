import * as v from 'valibot'
import { type Fault, fault, faultsOf } from '../scenario/fault.ts'
import { whereNotJson } from '../scenario/json.ts'
import { about, choice, fields, isObject } from '../scenario/shapes.ts'
import { LongNumber, placesOf } from '../text/longNumber.ts'
import { type Placed, ReadError, readFirst, readValues } from '../text/readValues.ts'
import { isEvent, pairEvents } from './historyEvents.ts'
import type { GivenOperation, PlacedOperation } from './historyOperation.ts'
import { isHistoryTable, readHistoryTable } from './historyTable.ts'
import { formatLineFaults, type LineFault } from './lineFault.ts'

/** Size limits for a history, which must fit in memory. */
export const HISTORY_LIMITS = { bytes: 64_000_000, operations: 200_000 } as const

export type ReadHistory =
  | { readonly ok: true; readonly operations: readonly PlacedOperation[] }
  | { readonly ok: false; readonly faults: readonly Fault[] }

/**
 * Parses a history of registers. The text has either one JSON object per operation, or two events per operation in
 * JSON, EDN or the table format of `history.txt`. Reports all validation errors at once.
 */
export function readHistory(text: string): ReadHistory {
  const faults: LineFault[] = []
  const records = recordsIn(text, faults)
  const areEvents = isEvent(records[0]?.value)
  const most = HISTORY_LIMITS.operations * (areEvents ? 2 : 1)
  if (records.length > most) {
    return {
      ok: false,
      faults: [fault(areEvents ? 'events' : 'operations', `at most ${most}`, records.length)],
    }
  }
  const operations = areEvents ? pairEvents(records, faults) : placed(records, faults)
  return faults.length > 0 ? { ok: false, faults: formatLineFaults(faults) } : { ok: true, operations }
}

/** Guesses from the first record whether a text is a history. */
export function looksLikeHistory(text: string): boolean {
  if (isHistoryTable(text)) return true
  try {
    const first = readFirst(text, EDN.test(text) ? 'edn' : 'json')
    return isObject(first) && ('do' in first || 'f' in first) && ('call' in first || 'type' in first)
  } catch {
    return false
  }
}

/** Detects EDN: after opening brackets and comments, EDN has a keyword or a tag, and JSON has neither. */
const EDN = /^(?:[\s,[({]|;.*)*[:#]\S/

/** Matches a number that may have more digits than a JavaScript number can hold. */
const LONG = /\d[\d.]{15}/

/** Parses the text into a list of records with their line numbers. */
function recordsIn(text: string, faults: LineFault[]): Placed[] {
  if (isHistoryTable(text)) return readHistoryTable(text, faults)
  try {
    if (EDN.test(text)) return readValues(text, 'edn')
    // The text is a JSON array, or its objects span several lines.
    if (/^\s*(?:\[|\{\s*\n)/.test(text)) return readValues(text, 'json')
  } catch (error) {
    if (!(error instanceof ReadError)) throw error
    faults.push({ line: error.line, path: '', text: error.message })
    return []
  }
  const hasLong = LONG.test(text)
  return text.split('\n').flatMap((line, i): Placed[] => {
    if (line.trim() === '') return []
    try {
      const value = JSON.parse(line) as unknown
      return [{ line: i + 1, value: hasLong && LONG.test(line) ? readValues(line, 'json')[0]?.value : value }]
    } catch {
      faults.push({
        line: i + 1,
        path: '',
        text: `invalid JSON: ${whereNotJson(line, { hasLines: false })}`,
      })
      return []
    }
  })
}

const scalar = v.union(
  [
    v.pipe(v.string(), v.maxLength(1000, 'at most 1000 characters')),
    v.pipe(v.number(), v.finite()),
    v.boolean(),
    v.instance(LongNumber),
  ],
  'a string, a number, true or false',
)
const maybeNil = v.nullable(scalar)
const time = v.union([v.pipe(v.number(), v.finite()), v.instance(LongNumber)], 'a number')

const common = {
  client: v.optional(scalar),
  key: v.optional(about('Each key is checked for linearizability separately.', scalar), ''),
  ok: v.optional(v.boolean()),
  call: about('The time at which the operation was invoked, in any unit.', time),
  return: about('The time at which the operation returned, or null if its outcome is unknown.', v.nullable(time)),
}

/** Some files write every field on every line, so `expect: null` is allowed for puts and gets. */
const nothing = v.optional(v.null('null, because only a cas operation has an expected value'))

const operationSchema = choice(
  [
    v.variant('do', [
      fields({ do: v.literal('put'), value: scalar, expect: nothing, ...common }),
      fields({ do: v.literal('get'), value: maybeNil, expect: nothing, ...common }),
      fields({ do: v.literal('cas'), expect: maybeNil, value: scalar, ...common }),
    ]),
  ],
  'an object',
  (value) => (isObject(value) ? 0 : undefined),
)

/** Parses a history that has one record per operation. */
function placed(records: readonly Placed[], faults: LineFault[]): PlacedOperation[] {
  const found = records.flatMap(({ line, value }) => {
    const parsed = v.safeParse(operationSchema, value)
    const wrong = [...(parsed.success ? [] : faultsOf(parsed.issues)), ...timeFaults(value)]
    faults.push(...wrong.map((one) => ({ ...one, line })))
    return parsed.success && wrong.length === 0 ? [{ line, given: parsed.output as GivenOperation }] : []
  })
  const times = found.map(({ given }) => [given.call, given.return ?? given.call] as const)
  const places = hasLongNumber(times.flat()) ? placesOf(times.flat()) : (times.flat() as number[])
  return found.map(({ line, given }, i) => ({
    line,
    given,
    call: places[2 * i] as number,
    return: given.return === null ? null : (places[2 * i + 1] as number),
    // A failed compare-and-set still gives information: the register did not hold the expected value.
    isVoid: given.ok === false && given.return !== null && given.do !== 'cas',
  }))
}

const hasLongNumber = (times: readonly unknown[]) => times.some((time) => time instanceof LongNumber)

/** Checks that an operation does not return before its call. This check runs even if the record has other errors. */
function timeFaults(document: unknown): Fault[] {
  if (!isObject(document)) return []
  const { call, return: end } = document
  if (!v.is(time, call) || !v.is(time, end)) return []
  const [first, last] = hasLongNumber([call, end]) ? placesOf([call, end]) : [call, end]
  return (last as number) >= (first as number)
    ? []
    : [fault('return', `a time at or after the call time ${textOf(call)}`, end)]
}

const textOf = (value: number | LongNumber) => (typeof value === 'number' ? String(value) : value.text)
