import type { Frame } from '../../../engine/record/frame.ts'
import type { Recording } from '../../../engine/record/recording.ts'
import { historyOperationsOfKey } from '../history/historyOperations.ts'
import { explainHistoryViolation } from '../history/historyText.ts'
import { linearizabilityVerdictAt } from '../history/keyVerdict.ts'
import type { DisplayedPutAndGet } from './displayedOperations.ts'
import { explainStaleRead, findWriteMissedByRead } from './missedPut.ts'

/** Explains a stale read or a non-linearizable history of the displayed key. Returns undefined if there is neither. */
export function consistencyAnomalyAt(recording: Recording, frame: Frame, { key, get }: DisplayedPutAndGet) {
  const missed = findWriteMissedByRead(frame, get)
  if (missed !== undefined && get !== undefined)
    return { kind: 'stale', label: 'Stale read', why: explainStaleRead(get, missed, recording) }
  // A history stays non-linearizable forever, but later writes have nothing to do with the violation.
  if (key === undefined || get === undefined) return undefined
  const verdict = linearizabilityVerdictAt(recording, key, frame.cursor)
  if (verdict.linearizable !== false) return undefined
  const why = explainHistoryViolation(verdict.violation, historyOperationsOfKey(recording, key))
  return { kind: 'notLinearizable', label: 'Not linearizable', why }
}
