import type { OperationId } from '../../../engine/kernel/role.ts'
import type { Recording } from '../../../engine/record/recording.ts'
import { historyOf, LIVE_BOUND } from '../../../protocols/quorum/history.ts'
import type { Asked } from '../../../protocols/quorum/messages.ts'
import { recordsOf } from './operations.ts'

/** What is true of the history of one key. */
export type KeyVerdict =
  /** An order that explains every answer; empty while nothing has returned. */
  | { readonly linearizable: true; readonly order: readonly OperationId[] }
  /** The smallest set of operations that no order explains, and the step whose answer made it so. */
  | { readonly linearizable: false; readonly violation: readonly OperationId[]; readonly since: number }
  /** The search gave up after so many configurations. */
  | { readonly linearizable: null; readonly bound: number }

type Violated = Extract<KeyVerdict, { linearizable: false }>

/** What was judged of a recording: it grows, but what it has stays. */
interface Judged {
  /** By step and key. */
  readonly verdicts: Map<string, KeyVerdict>
  /** The first violation of each key, once it is known. */
  readonly broken: Map<string, Violated>
}

const judged = new WeakMap<Recording<unknown>, Judged>()

function judgedOf(recording: Recording<unknown>): Judged {
  const known = judged.get(recording) ?? { verdicts: new Map(), broken: new Map() }
  judged.set(recording, known)
  return known
}

const NOTHING: KeyVerdict = { linearizable: true, order: [] }

/**
 * The verdict on the operations of a key after `cursor` steps. Returns alone are news: a put that begins explains no answer
 * that was given before. What is violated stays so, by the same operations: they are those of the first violation.
 */
export function verdictOf(recording: Recording<unknown>, key: string, cursor: number): KeyVerdict {
  const known = judgedOf(recording).broken.get(key)
  if (known !== undefined && known.since <= cursor) return known
  const returns = recordsOf(recording, key)
    .filter(({ returnedStep }) => returnedStep <= cursor)
    .map(({ returnedStep }) => returnedStep)
    .sort((a, b) => a - b)
  const last = returns.at(-1)
  if (last === undefined) return NOTHING
  const now = judgeAt(recording, key, last)
  if (now.linearizable === true) return now
  const first = firstWhere(returns, (step) => judgeAt(recording, key, step).linearizable !== true)
  const broken = judgeAt(recording, key, first)
  if (broken.linearizable !== false) return now
  judgedOf(recording).broken.set(key, broken)
  return broken
}

function judgeAt(recording: Recording<unknown>, key: string, step: number): KeyVerdict {
  const { verdicts } = judgedOf(recording)
  const place = `${step} ${key}`
  const found = verdicts.get(place) ?? judge(recording, key, step)
  verdicts.set(place, found)
  return found
}

function judge(recording: Recording<unknown>, key: string, step: number): KeyVerdict {
  const operations = recording.operationsAt(step).filter(({ description }) => (description as Asked).key === key)
  const { verdict, witness } = historyOf(operations, LIVE_BOUND)
  const ids = witness.map(({ operation }) => operation.id)
  if (verdict === null) return { linearizable: null, bound: LIVE_BOUND }
  return verdict ? { linearizable: true, order: ids } : { linearizable: false, violation: ids, since: step }
}

/** The first of some steps for which something is true: of all after it, too. It is true of the last. */
function firstWhere(steps: readonly number[], isTrue: (step: number) => boolean): number {
  let [low, high] = [0, steps.length - 1]
  while (low < high) {
    const middle = (low + high) >> 1
    if (isTrue(steps[middle] as number)) high = middle
    else low = middle + 1
  }
  return steps[low] as number
}
