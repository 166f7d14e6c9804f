import { fault } from '../scenario/fault.ts'
import { isObject } from '../scenario/shapes.ts'
import { LongNumber, placesOf } from '../text/longNumber.ts'
import type { Placed } from '../text/readValues.ts'
import type { GivenOperation, PlacedOperation, Scalar } from './historyOperation.ts'
import type { LineFault } from './lineFault.ts'

/** Maps the event types of Jepsen and other tools to Jepsen's four types. */
const TYPES = {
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
interface Event {
  readonly line: number
  readonly process: Scalar
  readonly type: 'invoke' | 'ok' | 'fail' | 'info'
  readonly do: 'put' | 'get' | 'cas'
  readonly key: Scalar | undefined
  readonly value: Scalar | null
  readonly expect: Scalar | null | undefined
  readonly time: number | LongNumber | undefined
}

/** Whether a record is an invocation or completion event, rather than a whole operation. */
export function isEvent(record: unknown): boolean {
  return isObject(record) && 'type' in record
}

/**
 * Combines invocation and completion events into operations. After a process invokes an operation, the operation
 * succeeds (`:ok`), has no effect (`:fail`), or has an unknown outcome (`:info`, or no completion event). A process
 * runs one operation at a time.
 */
export function pairEvents(records: readonly Placed[], faults: LineFault[]): PlacedOperation[] {
  const events = inTime(records.flatMap((record) => eventsIn(record, faults)))
  const found: PlacedOperation[] = []
  /** The pending operation of each process: its index in `found` and its invocation event. */
  const open = new Map<string, { readonly place: number; readonly event: Event }>()
  events.forEach((event, moment) => {
    const process = JSON.stringify(event.process)
    const called = open.get(process)
    const wrong = (text: string) => faults.push({ line: event.line, path: '', text })
    if (event.type === 'invoke') {
      if (called !== undefined)
        wrong(`process ${process} starts a new operation before completing the one on line ${called.event.line}`)
      open.set(process, { place: found.length, event })
      found.push(operationOf(event, undefined, moment, null))
    } else if (called === undefined)
      wrong(`process ${process} completes an operation, but no earlier line starts (invokes) that operation`)
    else {
      open.delete(process)
      const before = found[called.place] as PlacedOperation
      found[called.place] = operationOf(called.event, event, before.call, moment)
    }
  })
  return found
}

function operationOf(called: Event, done: Event | undefined, call: number, end: number | null): PlacedOperation {
  const type = done?.type ?? 'info'
  const isGet = called.do === 'get'
  const given: GivenOperation = {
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
function inTime(events: readonly Event[]): readonly Event[] {
  const times = events.flatMap(({ time }) => (time === undefined ? [] : [time]))
  if (times.length < events.length) return events
  const places = placesOf(times)
  const order = events.map((_, i) => i).sort((a, b) => (places[a] as number) - (places[b] as number))
  return order.map((i) => events[i] as Event)
}

/**
 * Returns the record's event as a one-item list. The list is empty if the record is invalid or comes from Jepsen's
 * nemesis.
 */
function eventsIn({ line, value: record }: Placed, faults: LineFault[]): Event[] {
  const wrong = (field: string, expected: string, got: unknown, known?: readonly string[]) => {
    faults.push({ line, ...fault(field, expected, got, known) })
    return []
  }
  if (!isObject(record)) return wrong('', 'an object', record)
  const process = record.process ?? record.client
  if (process === 'nemesis') return []
  if (!isScalar(process)) return wrong('process', 'a number or a string', process)
  const type = TYPES[record.type as keyof typeof TYPES]
  if (type === undefined) return wrong('type', 'one of invoke, ok, fail, info', record.type, Object.keys(TYPES))
  const verb = VERBS[(record.f ?? record.do) as keyof typeof VERBS]
  if (verb === undefined) return wrong('f', 'one of read, write, cas', record.f ?? record.do, Object.keys(VERBS))
  const { key, value, expect } = partsOf(verb, record)
  if (key !== undefined && !isScalar(key)) return wrong('key', 'a number or a string', key)
  const isCalled = type === 'invoke' && verb !== 'get'
  if (!isScalar(value) && !(value === null && !(isCalled && verb === 'cas'))) {
    return wrong('value', verb === 'cas' ? 'the old value and the new one' : 'a string, a number, true or false', value)
  }
  const time = typeof record.time === 'number' || record.time instanceof LongNumber ? record.time : undefined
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
function partsOf(verb: Event['do'], record: Record<string, unknown>) {
  const { key, expect, value = null } = record
  if (!Array.isArray(value)) return { key, expect, value }
  const [first, second] = value as unknown[]
  if (verb !== 'cas') return { key: key ?? first, value: second }
  if (!Array.isArray(second)) return { key, expect: first, value: second }
  return { key: key ?? first, expect: second[0] as unknown, value: second[1] as unknown }
}

function isScalar(value: unknown): value is Scalar {
  return ['string', 'number', 'boolean'].includes(typeof value) || value instanceof LongNumber
}
