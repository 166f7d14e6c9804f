import { historyOperationsOfKey } from '../history/historyOperations.ts'
import { explainHistoryViolation } from '../history/historyText.ts'
import { linearizabilityVerdictAt } from '../history/keyVerdict.ts'
import type { QuorumRun } from '../typedRun.ts'
import type { DisplayedOperations } from './displayedOperations.ts'
import { explainStaleRead, findWriteMissedByRead } from './missedPut.ts'

/** Reports that the displayed get is stale, or else that the history of its key is not linearizable. */
export function consistencyAnomalyAt({ frame, recording, cursor }: QuorumRun, { key, get }: DisplayedOperations) {
  const missed = findWriteMissedByRead(frame, get)
  if (missed !== undefined && get !== undefined)
    return { kind: 'stale', label: 'Stale read', why: explainStaleRead(get, missed, recording) }
  const verdict = key === undefined ? undefined : linearizabilityVerdictAt(recording, key, cursor)
  if (key === undefined || verdict?.linearizable !== false) return undefined
  const why = explainHistoryViolation(verdict.violation, historyOperationsOfKey(recording, key))
  return { kind: 'notLinearizable', label: 'Not linearizable', why }
}
