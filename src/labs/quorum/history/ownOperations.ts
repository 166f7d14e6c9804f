import {
  type HistoryScalar,
  type ParsedHistoryOperation,
  parseHistoryScalar,
} from '../../../engine/check/historyOperation.ts'
import { checkRegisterHistory, serializeHistoryScalar } from '../../../engine/check/judgeHistory.ts'
import type { LongNumber } from '../../../engine/text/longNumber.ts'
import type { IntervalLayout } from '../../../scene/intervals.ts'
import { cut } from '../words.ts'
import { type HistoryMarks, historyMarks } from './marks.ts'
import type { HistoryOperation } from './operations.ts'
import type { KeyVerdict } from './verdict.ts'
import { whyText } from './words.ts'

/** An operation of a user's history, in the form that the figure draws. */
export interface OwnOperation extends HistoryOperation {
  readonly source: ParsedHistoryOperation
}

/** The operations on one key, with their verdict. */
export interface KeyHistory {
  readonly key: string
  readonly operations: readonly OwnOperation[]
  readonly verdict: KeyVerdict
}

/** The search limit for each key, which takes about a second. */
const BOUND = 50_000

/** A cursor after all operations. */
const END = Number.MAX_SAFE_INTEGER

/**
 * Checks the history of each key. Keys that are not linearizable come first in the result.
 *
 * @param progress Called for each key with the fraction of operations checked so far, from 0 to 1.
 */
export function keyHistories(
  operations: readonly ParsedHistoryOperation[],
  initial: HistoryScalar | null,
  progress: (share: number) => void = () => {},
): KeyHistory[] {
  const byKey = new Map<string, OwnOperation[]>()
  operations.forEach((source, i) => {
    const key = serializeHistoryScalar(source.given.key)
    const own = byKey.get(key)
    const one = ownOperation(source, i + 1, initial)
    if (own === undefined) byKey.set(key, [one])
    else own.push(one)
  })
  let judged = 0
  const histories = [...byKey.values()].map((own): KeyHistory => {
    const sorted = own.sort((a, b) => a.call - b.call)
    progress(judged / operations.length)
    judged += own.length
    return { key: (own[0] as OwnOperation).key, operations: sorted, verdict: verdictOn(sorted, initial) }
  })
  const rank = ({ verdict }: KeyHistory) => [false, null, true].indexOf(verdict.linearizable)
  return histories.sort((a, b) => rank(a) - rank(b))
}

function verdictOn(operations: readonly OwnOperation[], initial: HistoryScalar | null): KeyVerdict {
  const ids = new Map(operations.map(({ source, id }) => [source, id]))
  const { verdict, witness } = checkRegisterHistory([...ids.keys()], initial, BOUND)
  const found = witness.map((one) => ids.get(one) as number)
  if (verdict === false) {
    // The violation occurs at the last response. Puts are ignored, because they may return later.
    const answers = witness.filter(({ given }) => given.do !== 'put')
    const since = Math.max(...answers.map((one) => one.return ?? one.call))
    return { linearizable: false, violation: found, since }
  }
  // A history in which no operation had an effect is trivially linearizable.
  const isEmpty = operations.every(({ source }) => source.isVoid)
  return verdict || isEmpty ? { linearizable: true, order: found } : { linearizable: null, bound: BOUND }
}

function ownOperation(source: ParsedHistoryOperation, id: number, initial: HistoryScalar | null): OwnOperation {
  const { given, call, return: end, isVoid } = source
  const value = shown(given.value)
  const asked =
    given.do === 'get' ? 'get' : given.do === 'put' ? `put ${value}` : `cas ${shown(given.expect ?? null)}→${value}`
  const failed = given.ok === false && end !== null ? `${asked} failed` : asked
  return {
    source,
    id,
    client: clientName(given.client),
    key: given.key === '' ? 'the register' : shown(given.key),
    verb: given.do,
    value:
      serializeHistoryScalar(given.value) === serializeHistoryScalar(initial)
        ? null
        : serializeHistoryScalar(given.value),
    valueText: value,
    call,
    end: end ?? Number.POSITIVE_INFINITY,
    ok: end !== null && !isVoid,
    asked: cut(asked, 24),
    label: cut(given.do === 'get' && !isVoid ? `get → ${value}` : failed, 24),
  }
}

/** Jepsen identifies its processes by number. */
function clientName(client: HistoryScalar | undefined): string {
  if (client === undefined) return 'client'
  return typeof client === 'number' ? `p${client}` : shown(client)
}

/** Formats a value for display. A string is quoted only if it could be mistaken for another type. */
function shown(value: HistoryScalar | null): string {
  if (value === null) return 'NIL'
  return typeof value === 'string' && parseHistoryScalar(value) === value ? value : serializeHistoryScalar(value)
}

/** Explains why the history of a key is not linearizable. */
export function reasonOf({ operations, verdict }: KeyHistory): string {
  if (verdict.linearizable !== false) return ''
  const reason = whyText(verdict.violation, operations)
  const ids = new Set(verdict.violation)
  const seen = new Set(operations.flatMap((one) => (ids.has(one.id) && one.verb === 'get' ? [one.value] : [])))
  const failed = operations.find((one) => one.source.isVoid && one.verb === 'put' && seen.has(one.value))
  return failed === undefined
    ? reason
    : `${reason} The operation “${failed.asked}” on line ${failed.source.line} does not count, because it failed.`
}

/** Describes an operation in one sentence, with its line number and original times. */
export function operationText({ client, label, source }: OwnOperation): string {
  const { line, given } = source
  const end = given.return === null ? 'outcome unknown' : `returned at ${timeText(given.return)}`
  return `Line ${line}, ${client}: ${label}, called at ${timeText(given.call)}, ${end}`
}

/** Formats a time as it was written. A `LongNumber` posted from a worker loses its class but keeps its text. */
export const timeText = (time: number | Pick<LongNumber, 'text'>) =>
  typeof time === 'number' ? String(time) : time.text

/** Returns the shapes of a key's history. The cursor marks the time at which linearizability was violated. */
export function ownMarks(drawn: readonly OwnOperation[], layout: IntervalLayout, verdict: KeyVerdict): HistoryMarks {
  const byId = new Map(drawn.map((one) => [one.id, one]))
  const marks = historyMarks(drawn, layout, verdict, END, (one) => operationText(one as OwnOperation))
  return {
    ...marks,
    now: verdict.linearizable === false ? layout.x(verdict.since) : 0,
    // An operation that is known to have failed cannot take effect later, so it has no tail.
    operations: marks.operations.map((mark) =>
      byId.get(mark.id)?.source.isVoid ? { ...mark, tailTo: undefined } : mark,
    ),
  }
}
