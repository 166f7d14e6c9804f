import type { LoadedRun } from '../../../store/session/openRun.ts'
import { historyOperationsOfKey } from '../history/historyOperations.ts'
import { explainHistoryViolation } from '../history/historyText.ts'
import { linearizabilityVerdictAt } from '../history/keyVerdict.ts'
import type { DisplayedOperations } from './displayedOperations.ts'
import { explainStaleRead, findPutMissedByGet } from './missedPut.ts'

/** A wrong result in the figure, with its explanation. */
export interface ConsistencyAnomaly {
  readonly kind: 'stale' | 'notLinearizable'
  readonly label: string
  readonly why: string
}

/** Reports that the displayed get is stale, or else that the history of its key is not linearizable. */
export function consistencyAnomalyAt(
  { frame, recording, cursor }: LoadedRun,
  { key, get }: DisplayedOperations,
): ConsistencyAnomaly | undefined {
  const missed = findPutMissedByGet(frame, get)
  if (missed !== undefined && get !== undefined)
    return { kind: 'stale', label: 'Stale read', why: explainStaleRead(get, missed, recording) }
  const verdict = key === undefined ? undefined : linearizabilityVerdictAt(recording, key, cursor)
  if (key === undefined || verdict?.linearizable !== false) return undefined
  return {
    kind: 'notLinearizable',
    label: 'Not linearizable',
    why: explainHistoryViolation(verdict.violation, historyOperationsOfKey(recording, key)),
  }
}
