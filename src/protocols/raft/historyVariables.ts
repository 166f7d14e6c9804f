import { logIncludingSnapshot } from './log.ts'
import { commonLogPrefixLength, concatLogs, isSameLogEntry, sliceLog } from './longLogs.ts'
import type { RaftServerState } from './state.ts'

/**
 * Calls `step`, and then records in `s.past` what the step did: becoming leader, applying entries, or overwriting
 * entries as leader. The safety properties are checked against this record.
 */
export function runStepAndUpdateHistoryVariables(s: RaftServerState, step: () => void): void {
  const { role, currentTerm, commitIndex, log, snapshot } = s
  step()
  const staysLeader = role === 'leader' && s.role === 'leader' && s.currentTerm === currentTerm
  if (s.role === 'leader' && !staysLeader)
    s.past = Object.freeze({ ...s.past, ledTerms: [...s.past.ledTerms, s.currentTerm] })
  if (s.log === log && s.commitIndex <= commitIndex) return
  const now = logIncludingSnapshot(s)
  if (
    staysLeader &&
    commonLogPrefixLength(logIncludingSnapshot({ log, snapshot }), now) < snapshot.covers.length + log.length
  )
    s.past = Object.freeze({ ...s.past, rewroteAsLeader: true })
  if (s.commitIndex <= commitIndex) return
  const { applied, appliedOtherwise } = s.past
  s.past = Object.freeze({
    ...s.past,
    applied: concatLogs(
      applied,
      sliceLog(now, applied.length, s.commitIndex).map((entry) => ({ entry, inTerm: s.currentTerm })),
    ),
    appliedOtherwise:
      appliedOtherwise ||
      sliceLog(applied, commitIndex, s.commitIndex).some(
        ({ entry }, i) => !isSameLogEntry(entry, now[commitIndex + i]),
      ),
  })
}
