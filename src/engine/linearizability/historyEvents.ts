import { createExpectedGotError } from '../scenario/createExpectedGotError.ts'
import { isObject } from '../scenario/schemaHelpers.ts'
import type { ValueWithLineNumber } from '../text/ednJsonReader.ts'
import { HighPrecisionNumber, timestampsToRanks } from '../text/longNumber.ts'
import type { HistoryPrimitiveValue, ParsedHistoryOperation, RawHistoryOperation } from './historyOperation.ts'
import type { LineValidationError } from './lineError.ts'

/** Maps the event types of Jepsen and other tools to Jepsen's four types. */
const EVENT_TYPES = {
  invoke: 'invoke',
  call: 'invoke',
  ok: 'ok',
  complete: 'ok',
  return: 'ok',
  fail: 'fail',
  info: 'info',
} as const

const VERBS = { read: 'get', get: 'get', write: 'put', put: 'put', cas: 'cas' } as const

/** The invocation or completion of an operation. */
interface HistoryEvent {
  readonly line: number
  readonly process: HistoryPrimitiveValue
  readonly type: 'invoke' | 'ok' | 'fail' | 'info'
  readonly do: 'put' | 'get' | 'cas'
  readonly key: HistoryPrimitiveValue | undefined
  readonly value: HistoryPrimitiveValue | null
  readonly expect: HistoryPrimitiveValue | null | undefined
  readonly time: number | HighPrecisionNumber | undefined
}

/** Whether a record is an invocation or completion event, rather than a whole operation. */
export function isInvocationOrCompletion(record: unknown): boolean {
  return isObject(record) && 'type' in record
}

/**
 * Combines invocation and completion events into operations. After a process invokes an operation, the operation
 * succeeds (`:ok`), has no effect (`:fail`), or has an unknown outcome (`:info`, or no completion event). A process
 * runs one operation at a time.
 */
export function combineEventsIntoOperations(
  records: readonly ValueWithLineNumber[],
  errors: LineValidationError[],
): ParsedHistoryOperation[] {
  const events = sortByTime(records.flatMap((record) => parseEvent(record, errors)))
  const found: ParsedHistoryOperation[] = []
  /** The pending operation of each process: its index in `found` and its invocation event. */
  const open = new Map<string, { readonly place: number; readonly event: HistoryEvent }>()
  events.forEach((event, position) => {
    const process = JSON.stringify(event.process)
    const called = open.get(process)
    const reportError = (text: string) => errors.push({ line: event.line, path: '', text })
    if (event.type === 'invoke') {
      if (called !== undefined)
        reportError(`process ${process} starts a new operation before completing the one on line ${called.event.line}`)
      open.set(process, { place: found.length, event })
      found.push(operationOf(event, undefined, position, null))
    } else if (called === undefined)
      reportError(`process ${process} completes an operation, but no earlier line starts (invokes) that operation`)
    else {
      open.delete(process)
      const before = found[called.place] as ParsedHistoryOperation
      found[called.place] = operationOf(called.event, event, before.call, position)
    }
  })
  return found
}

function operationOf(
  called: HistoryEvent,
  done: HistoryEvent | undefined,
  call: number,
  end: number | null,
): ParsedHistoryOperation {
  const type = done?.type ?? 'info'
  const isGet = called.do === 'get'
  const given: RawHistoryOperation = {
    client: called.process,
    do: called.do,
    key: called.key ?? done?.key ?? '',
    ...(called.do === 'cas' && { expect: called.expect ?? null }),
    value: isGet ? (done?.value ?? null) : called.value,
    ...(type !== 'info' && { ok: type === 'ok' }),
    call: called.time ?? called.line,
    return: type === 'info' || done === undefined ? null : (done.time ?? done.line),
  }
  return { line: called.line, given, call, return: type === 'info' ? null : end, isVoid: type === 'fail' }
}

/** Sorts the events by time if all of them have a time. Otherwise, and for equal times, keeps the order of the file. */
function sortByTime(events: readonly HistoryEvent[]): readonly HistoryEvent[] {
  const times = events.flatMap(({ time }) => (time === undefined ? [] : [time]))
  if (times.length < events.length) return events
  const ranks = timestampsToRanks(times)
  const order = events.map((_, i) => i).sort((a, b) => (ranks[a] as number) - (ranks[b] as number))
  return order.map((i) => events[i] as HistoryEvent)
}

/**
 * Returns the record's event as a one-item list. The list is empty if the record is invalid or comes from the nemesis,
 * which is Jepsen's fault injector and not a client.
 */
function parseEvent({ line, value: record }: ValueWithLineNumber, errors: LineValidationError[]): HistoryEvent[] {
  const reportError = (field: string, expected: string, got: unknown, known?: readonly string[]) => {
    errors.push({ line, ...createExpectedGotError(field, expected, got, known) })
    return []
  }
  if (!isObject(record)) return reportError('', 'an object', record)
  const process = record.process ?? record.client
  if (process === 'nemesis') return []
  if (!isScalar(process)) return reportError('process', 'a number or a string', process)
  const type = EVENT_TYPES[record.type as keyof typeof EVENT_TYPES]
  if (type === undefined)
    return reportError('type', 'one of invoke, ok, fail, info', record.type, Object.keys(EVENT_TYPES))
  const verb = VERBS[(record.f ?? record.do) as keyof typeof VERBS]
  if (verb === undefined) return reportError('f', 'one of read, write, cas', record.f ?? record.do, Object.keys(VERBS))
  const { key, value, expect } = parseKeyAndValues(verb, record)
  if (key !== undefined && !isScalar(key)) return reportError('key', 'a number or a string', key)
  const isCalled = type === 'invoke' && verb !== 'get'
  if (!isScalar(value) && !(value === null && !(isCalled && verb === 'cas'))) {
    return reportError(
      'value',
      verb === 'cas' ? 'the old value and the new one' : 'a string, a number, true or false',
      value,
    )
  }
  const time = typeof record.time === 'number' || record.time instanceof HighPrecisionNumber ? record.time : undefined
  const isFailed = type === 'ok' && record.ok === false
  return [
    {
      line,
      process,
      type: isFailed ? 'fail' : type,
      do: verb,
      key,
      value,
      expect: isScalar(expect) ? expect : null,
      time,
    },
  ]
}

/**
 * Extracts the key and the values of an event. In Jepsen's tests with several registers, the value is `[key value]`.
 * For a compare-and-set, it is `[old new]` or `[key [old new]]`.
 */
function parseKeyAndValues(verb: HistoryEvent['do'], record: Record<string, unknown>) {
  const { key, expect, value = null } = record
  if (!Array.isArray(value)) return { key, expect, value }
  const [first, second] = value as unknown[]
  if (verb !== 'cas') return { key: key ?? first, value: second }
  if (!Array.isArray(second)) return { key, expect: first, value: second }
  return { key: key ?? first, expect: second[0] as unknown, value: second[1] as unknown }
}

function isScalar(value: unknown): value is HistoryPrimitiveValue {
  return ['string', 'number', 'boolean'].includes(typeof value) || value instanceof HighPrecisionNumber
}
