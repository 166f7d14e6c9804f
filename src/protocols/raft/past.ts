import { isSameData } from '../../engine/record/difference.ts'
import { wholeLog } from './log.ts'
import type { Entry, Server } from './state.ts'

export const isSameEntry = (a: Entry | undefined, b: Entry | undefined): boolean =>
  a === b || (a?.term === b?.term && isSameData(a, b))

/** Runs a server's step, and then updates `past`: the history variables that the safety properties need. */
export function witnessing(s: Server, step: () => void): void {
  const { role, currentTerm, commitIndex, log, snapshot } = s
  step()
  const staysLeader = role === 'leader' && s.role === 'leader' && s.currentTerm === currentTerm
  if (s.role === 'leader' && !staysLeader)
    s.past = Object.freeze({ ...s.past, ledTerms: [...s.past.ledTerms, s.currentTerm] })
  if (s.log === log && s.commitIndex <= commitIndex) return
  const now = wholeLog(s)
  if (staysLeader && wholeLog({ log, snapshot }).some((entry, i) => !isSameEntry(entry, now[i])))
    s.past = Object.freeze({ ...s.past, rewroteAsLeader: true })
  if (s.commitIndex <= commitIndex) return
  const { applied, appliedOtherwise } = s.past
  s.past = Object.freeze({
    ...s.past,
    applied: [
      ...applied,
      ...now.slice(applied.length, s.commitIndex).map((entry) => ({ entry, inTerm: s.currentTerm })),
    ],
    appliedOtherwise:
      appliedOtherwise ||
      applied.slice(commitIndex, s.commitIndex).some(({ entry }, i) => !isSameEntry(entry, now[commitIndex + i])),
  })
}
