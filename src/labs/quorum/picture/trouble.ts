import type { OpenRun } from '../../../store/opened.ts'
import { historyOperationsOfKey } from '../history/operations.ts'
import { keyVerdictAt } from '../history/verdict.ts'
import { explainHistoryViolation } from '../history/words.ts'
import type { DisplayedOperations } from './shown.ts'
import { explainStaleRead, findMissedPut } from './staleness.ts'

/** A wrong result in the figure, with its explanation. */
export interface ConsistencyAnomaly {
  readonly kind: 'stale' | 'notLinearizable'
  readonly label: string
  readonly why: string
}

/** Reports that the displayed get is stale, or else that the history of its key is not linearizable. */
export function consistencyAnomalyAt(
  { frame, recording, cursor }: OpenRun,
  { key, get }: DisplayedOperations,
): ConsistencyAnomaly | undefined {
  const missed = findMissedPut(frame, get)
  if (missed !== undefined && get !== undefined)
    return { kind: 'stale', label: 'Stale read', why: explainStaleRead(get, missed, recording) }
  const verdict = key === undefined ? undefined : keyVerdictAt(recording, key, cursor)
  if (key === undefined || verdict?.linearizable !== false) return undefined
  return {
    kind: 'notLinearizable',
    label: 'Not linearizable',
    why: explainHistoryViolation(verdict.violation, historyOperationsOfKey(recording, key)),
  }
}
