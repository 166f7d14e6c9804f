import * as v from 'valibot'
import {
  createExpectedGotError,
  errorsFromSchemaIssues,
  type ValidationError,
  type ValidationFailure,
} from '../scenario/createExpectedGotError.ts'
import { describeJsonSyntaxError } from '../scenario/jsonSyntaxError.ts'
import {
  isObject,
  optionalField,
  strictObjectSchema,
  unionSchemaWithOptionSelector,
  withDescription,
} from '../scenario/schemaHelpers.ts'
import {
  EdnOrJsonSyntaxError,
  readEdnOrJsonValues,
  readFirstEdnOrJsonValue,
  type ValueWithLineNumber,
} from '../text/ednJsonReader.ts'
import { HighPrecisionNumber, timestampsToRanks } from '../text/longNumber.ts'
import { combineEventsIntoOperations, isInvocationOrCompletion } from './historyEvents.ts'
import type { ParsedHistoryOperation, RawHistoryOperation } from './historyOperation.ts'
import { isTabularHistory, parseTabularHistory } from './historyTable.ts'
import { addLineNumbersToErrorPaths, type LineValidationError } from './lineError.ts'

/** Size limits for a history, which must fit in memory. */
export const HISTORY_LIMITS = { bytes: 64_000_000, operations: 200_000 } as const

export type HistoryParseResult =
  { readonly ok: true; readonly operations: readonly ParsedHistoryOperation[] } | ValidationFailure

/**
 * Parses a history of registers. The text has either one JSON object per operation, or two events per operation in
 * JSON, EDN or the table format of `history.txt`. Reports all validation errors at once.
 */
export function parseOperationHistory(text: string): HistoryParseResult {
  const errors: LineValidationError[] = []
  const records = parseRecords(text, errors)
  const areEvents = isInvocationOrCompletion(records[0]?.value)
  const maxRecords = HISTORY_LIMITS.operations * (areEvents ? 2 : 1)
  if (records.length > maxRecords) {
    return {
      ok: false,
      errors: [createExpectedGotError(areEvents ? 'events' : 'operations', `at most ${maxRecords}`, records.length)],
    }
  }
  const operations = areEvents ? combineEventsIntoOperations(records, errors) : parseOperations(records, errors)
  return errors.length > 0 ? { ok: false, errors: addLineNumbersToErrorPaths(errors) } : { ok: true, operations }
}

/** Whether the first record of a text is an operation or an event of a history. */
export function startsWithHistoryRecord(text: string): boolean {
  if (isTabularHistory(text)) return true
  try {
    const first = readFirstEdnOrJsonValue(text, EDN_START.test(text) ? 'edn' : 'json')
    return isObject(first) && ('do' in first || 'f' in first) && ('call' in first || 'type' in first)
  } catch {
    return false
  }
}

/** Detects EDN: after opening brackets and comments, EDN has a keyword or a tag, and JSON has neither. */
const EDN_START = /^(?:[\s,[({]|;.*)*[:#]\S/

/** Matches a number that may have more digits than a JavaScript number can hold. */
const LONG_NUMBER = /\d[\d.]{15}/

/** Parses the text into a list of records with their line numbers. */
function parseRecords(text: string, errors: LineValidationError[]): ValueWithLineNumber[] {
  if (isTabularHistory(text)) return parseTabularHistory(text, errors)
  try {
    if (EDN_START.test(text)) return readEdnOrJsonValues(text, 'edn')
    // The text is a JSON array, or its objects span several lines.
    if (/^\s*(?:\[|\{\s*\n)/.test(text)) return readEdnOrJsonValues(text, 'json')
  } catch (error) {
    if (!(error instanceof EdnOrJsonSyntaxError)) throw error
    errors.push({ line: error.line, path: '', text: error.message })
    return []
  }
  const hasLong = LONG_NUMBER.test(text)
  return text.split('\n').flatMap((line, i): ValueWithLineNumber[] => {
    if (line.trim() === '') return []
    try {
      const value = JSON.parse(line) as unknown
      return [
        { line: i + 1, value: hasLong && LONG_NUMBER.test(line) ? readEdnOrJsonValues(line, 'json')[0]?.value : value },
      ]
    } catch {
      errors.push({
        line: i + 1,
        path: '',
        text: `invalid JSON: ${describeJsonSyntaxError(line, { hasLines: false })}`,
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
    v.instance(HighPrecisionNumber),
  ],
  'a string, a number, true or false',
)
const maybeNil = v.nullable(scalar)
const time = v.union([v.pipe(v.number(), v.finite()), v.instance(HighPrecisionNumber)], 'a number')

const common = {
  client: v.optional(scalar),
  key: optionalField('Each key is checked for linearizability separately.', scalar, ''),
  ok: v.optional(v.boolean()),
  call: withDescription('The time at which the operation was invoked, in any unit.', time),
  return: withDescription(
    'The time at which the operation returned, or null if its outcome is unknown.',
    v.nullable(time),
  ),
}

/** Some files write every field on every line, so `expect: null` is allowed for puts and gets. */
const noExpectedValue = v.optional(v.null('null, because only a cas operation has an expected value'))

const operationSchema = unionSchemaWithOptionSelector(
  [
    v.variant('do', [
      strictObjectSchema({ do: v.literal('put'), value: scalar, expect: noExpectedValue, ...common }),
      strictObjectSchema({ do: v.literal('get'), value: maybeNil, expect: noExpectedValue, ...common }),
      strictObjectSchema({ do: v.literal('cas'), expect: maybeNil, value: scalar, ...common }),
    ]),
  ],
  'an object',
  (value) => (isObject(value) ? 0 : undefined),
)

/** Parses a history that has one record per operation. */
function parseOperations(
  records: readonly ValueWithLineNumber[],
  errors: LineValidationError[],
): ParsedHistoryOperation[] {
  const found = records.flatMap(({ line, value }) => {
    const parsed = v.safeParse(operationSchema, value)
    const lineErrors = [...(parsed.success ? [] : errorsFromSchemaIssues(parsed.issues)), ...validateTimes(value)]
    errors.push(...lineErrors.map((error) => ({ ...error, line })))
    return parsed.success && lineErrors.length === 0 ? [{ line, given: parsed.output as RawHistoryOperation }] : []
  })
  const times = found.map(({ given }) => [given.call, given.return ?? given.call] as const)
  const positions = hasLongNumber(times.flat()) ? timestampsToRanks(times.flat()) : (times.flat() as number[])
  return found.map(({ line, given }, i) => ({
    line,
    given,
    call: positions[2 * i] as number,
    return: given.return === null ? null : (positions[2 * i + 1] as number),
    // An operation that failed had no effect and is ignored, except a compare-and-set. Its failure shows that the
    // register did not hold the expected value.
    isVoid: given.ok === false && given.return !== null && given.do !== 'cas',
  }))
}

const hasLongNumber = (times: readonly unknown[]) => times.some((time) => time instanceof HighPrecisionNumber)

/** Checks that an operation does not return before its call. This check runs even if the record has other errors. */
function validateTimes(document: unknown): ValidationError[] {
  if (!isObject(document)) return []
  const { call, return: end } = document
  if (!v.is(time, call) || !v.is(time, end)) return []
  const [first, last] = hasLongNumber([call, end]) ? timestampsToRanks([call, end]) : [call, end]
  return (last as number) >= (first as number)
    ? []
    : [createExpectedGotError('return', `a time at or after the call time ${textOf(call)}`, end)]
}

const textOf = (value: number | HighPrecisionNumber) => (typeof value === 'number' ? String(value) : value.text)
