import { group, sort } from 'd3-array'
import { checkHistoryLinearizability, serializeHistoryValue } from '../../../../engine/linearizability/checkHistory.ts'
import {
  type HistoryPrimitiveValue,
  type ParsedHistoryOperation,
  parseHistoryValue,
} from '../../../../engine/linearizability/historyOperation.ts'
import { ascendingBy, maxOverItems } from '../../../../engine/text/collections.ts'
import type { HighPrecisionNumber } from '../../../../engine/text/longNumber.ts'
import { truncateLabel } from '../../../../scene/graphics/fitText.ts'
import type { OperationOnKey } from '../../history/historyOperations.ts'
import { buildOperationHistoryShapes, type OperationHistoryShapes } from '../../history/historyShapes.ts'
import { explainHistoryViolation } from '../../history/historyText.ts'
import type { OperationIntervalLayout } from '../../history/intervalLayout.ts'
import type { KeyLinearizabilityVerdict } from '../../history/keyVerdict.ts'

/** An operation of a user's history, in the form that the figure draws. */
export interface UserHistoryOperation extends OperationOnKey {
  readonly source: ParsedHistoryOperation
}

/** The operations on one key, with their verdict. */
export interface KeyHistoryWithVerdict {
  readonly key: string
  readonly operations: readonly UserHistoryOperation[]
  readonly verdict: KeyLinearizabilityVerdict
}

/** The most states that the linearizability check explores for each key. This takes about a second. */
const MAX_SEARCH_STATES = 50_000

/** A time after the end of every operation. The figure shows the history at this time, so that it is complete. */
const END = Number.MAX_SAFE_INTEGER

/**
 * Checks the history of each key. Keys that are not linearizable come first in the result.
 *
 * @param progress Called for each key with the fraction of operations checked so far, from 0 to 1.
 */
export function checkHistoriesByKey(
  operations: readonly ParsedHistoryOperation[],
  initial: HistoryPrimitiveValue | null,
  progress?: (share: number) => void,
): KeyHistoryWithVerdict[] {
  const all = operations.map((source, i) => toUserOperation(source, i + 1, initial))
  const byKey = group(all, ({ source }) => serializeHistoryValue(source.given.key))
  let checkedCount = 0
  const histories = [...byKey.values()].map((keyOperations): KeyHistoryWithVerdict => {
    const sorted = keyOperations.sort(ascendingBy('call'))
    progress?.(checkedCount / operations.length)
    checkedCount += keyOperations.length
    return { key: (sorted[0] as UserHistoryOperation).key, operations: sorted, verdict: checkKey(sorted, initial) }
  })
  return sort(histories, ({ verdict }) => [false, null, true].indexOf(verdict.linearizable))
}

function checkKey(
  operations: readonly UserHistoryOperation[],
  initial: HistoryPrimitiveValue | null,
): KeyLinearizabilityVerdict {
  const ids = new Map(operations.map(({ source, id }) => [source, id]))
  const { verdict, witness } = checkHistoryLinearizability([...ids.keys()], initial, MAX_SEARCH_STATES)
  const found = witness.map((item) => ids.get(item) as number)
  if (verdict === false) {
    // The violation becomes visible when the last of these operations returns. Puts are left out, because a put may
    // return long after its value was read.
    const answers = witness.filter(({ given }) => given.do !== 'put')
    const since = maxOverItems(answers, (answer) => answer.return ?? answer.call)
    return { linearizable: false, violation: found, since }
  }
  // A history in which no operation had an effect is trivially linearizable.
  const isEmpty = operations.every(({ source }) => source.isVoid)
  return verdict || isEmpty ? { linearizable: true, order: found } : { linearizable: null, bound: MAX_SEARCH_STATES }
}

function toUserOperation(
  source: ParsedHistoryOperation,
  id: number,
  initial: HistoryPrimitiveValue | null,
): UserHistoryOperation {
  const { given, call, return: end, isVoid } = source
  const value = formatValue(given.value)
  const serialized = serializeHistoryValue(given.value)
  const asked =
    given.do === 'get'
      ? 'get'
      : given.do === 'put'
        ? `put ${value}`
        : `cas ${formatValue(given.expect ?? null)}→${value}`
  const failed = given.ok === false && end !== null ? `${asked} failed` : asked
  return {
    source,
    id,
    client: clientName(given.client),
    key: given.key === '' ? 'the register' : formatValue(given.key),
    verb: given.do,
    value: serialized === serializeHistoryValue(initial) ? null : serialized,
    valueText: value,
    call,
    end: end ?? Infinity,
    ok: end !== null && !isVoid,
    asked: truncateLabel(asked, 24),
    label: truncateLabel(given.do === 'get' && !isVoid ? `get → ${value}` : failed, 24),
  }
}

/** Jepsen identifies its processes by number. */
function clientName(client: HistoryPrimitiveValue | undefined): string {
  if (client === undefined) return 'client'
  return typeof client === 'number' ? `p${client}` : formatValue(client)
}

/** Formats a value for display. A string is quoted only if it could be mistaken for another type. */
function formatValue(value: HistoryPrimitiveValue | null): string {
  if (value === null) return 'NIL'
  return typeof value === 'string' && parseHistoryValue(value) === value ? value : serializeHistoryValue(value)
}

/** Explains why the history of a key is not linearizable. */
export function explainWhyKeyNotLinearizable({ operations, verdict }: KeyHistoryWithVerdict): string {
  if (verdict.linearizable !== false) return ''
  const reason = explainHistoryViolation(verdict.violation, operations)
  const ids = new Set(verdict.violation)
  const valuesRead = new Set(
    operations.filter(({ id, verb }) => ids.has(id) && verb === 'get').map(({ value }) => value),
  )
  const failed = operations.find(({ source, verb, value }) => source.isVoid && verb === 'put' && valuesRead.has(value))
  return failed === undefined
    ? reason
    : `${reason} The operation “${failed.asked}” on line ${failed.source.line} does not count, because it failed.`
}

/** Describes an operation in one sentence, with its line number and original times. */
export function describeUserOperation({ client, label, source }: UserHistoryOperation): string {
  const { line, given } = source
  const end = given.return === null ? 'outcome unknown' : `returned at ${formatHistoryTime(given.return)}`
  return `Line ${line}, ${client}: ${label}, called at ${formatHistoryTime(given.call)}, ${end}`
}

/**
 * Formats a time as it was written. A `HighPrecisionNumber` posted from a worker loses its class but keeps its text.
 */
const formatHistoryTime = (time: number | HighPrecisionNumber) => (typeof time === 'number' ? String(time) : time.text)

/**
 * Returns the shapes of a key's history. The vertical line (`now`) marks the time at which linearizability was
 * violated.
 */
export function buildUserHistoryShapes(
  drawn: readonly UserHistoryOperation[],
  layout: OperationIntervalLayout,
  verdict: KeyLinearizabilityVerdict,
): OperationHistoryShapes {
  const shapes = buildOperationHistoryShapes(drawn, layout, verdict, END, (one) =>
    describeUserOperation(one as UserHistoryOperation),
  )
  return {
    ...shapes,
    now: verdict.linearizable === false ? layout.x(verdict.since) : 0,
    // A line after a bar (`tailTo`) means that the operation may still take effect. An operation that is known to have
    // failed gets no such line.
    operations: shapes.operations.map((shape, i) =>
      drawn[i]?.source.isVoid ? { ...shape, tailTo: undefined } : shape,
    ),
  }
}
