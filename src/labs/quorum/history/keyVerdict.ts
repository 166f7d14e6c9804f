import { bisector } from 'd3-array'
import type { OperationId } from '../../../engine/kernel/role.ts'
import type { Recording } from '../../../engine/record/recording.ts'
import { compareNumbers } from '../../../engine/text/collections.ts'
import { getOrCompute } from '../../../protocols/collections.ts'
import {
  checkQuorumLinearizability,
  MAX_LINEARIZABILITY_STATES_PER_KEY,
} from '../../../protocols/quorum/invariants/linearizability.ts'
import { quorumOperationsOnKey } from '../model/typedFrame.ts'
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
  /** There is no verdict, because the check gave up after it had explored `bound` states. */
  | { readonly linearizable: null; readonly bound: number }

/** Returns the ids of the operations that violate linearizability. The set is empty for any other verdict. */
export const getViolatingOperationIds = (verdict: KeyLinearizabilityVerdict): Set<OperationId> =>
  new Set(verdict.linearizable === false ? verdict.violation : [])

/** The verdicts computed for each recording, by step and key. They stay valid as the recording grows. */
const verdictCaches = new WeakMap<object, Map<string, KeyLinearizabilityVerdict>>()

const EMPTY_HISTORY_VERDICT: KeyLinearizabilityVerdict = { linearizable: true, order: [] }

/**
 * Returns whether the operations on a key are linearizable after `cursor` steps. The history is checked only at steps
 * where an operation returns, because starting an operation cannot change the verdict. Once there is a violation, all
 * later steps report that first violation.
 */
export function linearizabilityVerdictAt(recording: Recording, key: string, cursor: number): KeyLinearizabilityVerdict {
  const cache = getOrCompute(verdictCaches, recording, () => new Map())
  const verdictAt = (step: number) => {
    return getOrCompute(cache, `${step} ${key}`, () => checkKey(recording, key, step))
  }
  const known = cache.get(`violation ${key}`)
  if (known?.linearizable === false && known.since <= cursor) return known
  const returns = operationRecordsOfKey(recording, key)
    .map(({ returnedStep }) => returnedStep)
    .filter((step) => step <= cursor)
    .sort(compareNumbers)
  const last = returns.at(-1)
  if (last === undefined) return EMPTY_HISTORY_VERDICT
  const now = verdictAt(last)
  if (now.linearizable) return now
  const violation = verdictAt(firstWhere(returns, (step) => !verdictAt(step).linearizable))
  if (violation.linearizable !== false) return now
  cache.set(`violation ${key}`, violation)
  return violation
}

function checkKey(recording: Recording, key: string, step: number): KeyLinearizabilityVerdict {
  const operations = quorumOperationsOnKey(recording.frame(step), key)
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
