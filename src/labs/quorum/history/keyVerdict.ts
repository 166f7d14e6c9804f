import { bisector } from 'd3-array'
import type { OperationId } from '../../../engine/kernel/role.ts'
import type { Recording } from '../../../engine/record/recording.ts'
import {
  checkQuorumLinearizability,
  MAX_LINEARIZABILITY_STATES_PER_KEY,
} from '../../../protocols/quorum/invariants/linearizability.ts'
import type { QuorumRequest } from '../../../protocols/quorum/messages.ts'
import { operationRecordsOfKey } from './historyOperations.ts'

/** The result of checking the history of one key. */
export type KeyLinearizabilityVerdict =
  /** `order` is a valid linearization. It is empty until an operation has returned. */
  | { readonly linearizable: true; readonly order: readonly OperationId[] }
  /**
   * `violation` is a minimal set of operations that cannot be linearized. `since` is the step at which a returning
   * operation made the history non-linearizable.
   */
  | { readonly linearizable: false; readonly violation: readonly OperationId[]; readonly since: number }
  /** The search stopped after `bound` search states. */
  | { readonly linearizable: null; readonly bound: number }

type Violated = Extract<KeyLinearizabilityVerdict, { linearizable: false }>

/** The verdicts computed for a recording. They stay valid as the recording grows. */
interface VerdictCache {
  /** Keyed by step and key. */
  readonly verdicts: Map<string, KeyLinearizabilityVerdict>
  /** The first violation of each key, once it is known. */
  readonly broken: Map<string, Violated>
}

const verdictCaches = new WeakMap<Recording<unknown>, VerdictCache>()

function verdictCacheOf(recording: Recording<unknown>): VerdictCache {
  const known = verdictCaches.get(recording) ?? { verdicts: new Map(), broken: new Map() }
  verdictCaches.set(recording, known)
  return known
}

const EMPTY_HISTORY_VERDICT: KeyLinearizabilityVerdict = { linearizable: true, order: [] }

/**
 * Returns whether the operations on a key are linearizable after `cursor` steps. The history is checked only at steps
 * where an operation returns, because starting an operation cannot change the verdict. Once there is a violation, all
 * later steps report that first violation.
 */
export function linearizabilityVerdictAt(
  recording: Recording<unknown>,
  key: string,
  cursor: number,
): KeyLinearizabilityVerdict {
  const known = verdictCacheOf(recording).broken.get(key)
  if (known !== undefined && known.since <= cursor) return known
  const returns = operationRecordsOfKey(recording, key)
    .filter(({ returnedStep }) => returnedStep <= cursor)
    .map(({ returnedStep }) => returnedStep)
    .sort((a, b) => a - b)
  const last = returns.at(-1)
  if (last === undefined) return EMPTY_HISTORY_VERDICT
  const now = cachedVerdictAt(recording, key, last)
  if (now.linearizable === true) return now
  const first = firstWhere(returns, (step) => cachedVerdictAt(recording, key, step).linearizable !== true)
  const violation = cachedVerdictAt(recording, key, first)
  if (violation.linearizable !== false) return now
  verdictCacheOf(recording).broken.set(key, violation)
  return violation
}

function cachedVerdictAt(recording: Recording<unknown>, key: string, step: number): KeyLinearizabilityVerdict {
  const { verdicts } = verdictCacheOf(recording)
  const cacheKey = `${step} ${key}`
  const found = verdicts.get(cacheKey) ?? checkKey(recording, key, step)
  verdicts.set(cacheKey, found)
  return found
}

function checkKey(recording: Recording<unknown>, key: string, step: number): KeyLinearizabilityVerdict {
  const operations = recording
    .operationsAt(step)
    .filter(({ description }) => (description as QuorumRequest).key === key)
  const { verdict, witness } = checkQuorumLinearizability(operations, MAX_LINEARIZABILITY_STATES_PER_KEY)
  const ids = witness.map(({ operation }) => operation.id)
  if (verdict === null) return { linearizable: null, bound: MAX_LINEARIZABILITY_STATES_PER_KEY }
  return verdict ? { linearizable: true, order: ids } : { linearizable: false, violation: ids, since: step }
}

/**
 * Finds the first step that satisfies `isTrue` by binary search. The last step must satisfy it, as must every step
 * after the first match.
 */
function firstWhere(steps: readonly number[], isTrue: (step: number) => boolean): number {
  return steps[bisector((step: number) => Number(isTrue(step))).left(steps, 1, 0, steps.length - 1)] as number
}
