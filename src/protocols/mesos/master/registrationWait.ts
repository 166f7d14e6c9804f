import { changedValueInSentence, type Sentence, say } from '../../../engine/kernel/role.ts'
import { fromSeconds } from '../../../engine/kernel/time.ts'
import { masterAsSentenceSubject } from '../masterSubject.ts'
import { formatShortList, type MesosContext } from '../messages.ts'
import type { MesosMasterState } from '../state.ts'
import { isFrameworkActive, isFrameworkRemoved } from './allocationState.ts'

// With `"registration": "together"`, a leader makes its first offer only when the scenario's initial frameworks have
// registered. Otherwise the first framework to register would be offered the whole cluster.

/** A framework retries its registration for this long. The limit keeps a crashed framework from blocking the others. */
const REGISTRATION_TIMEOUT_s = 10

/** Returns the frameworks that must still register before the leader makes offers. */
function awaitedFrameworks(m: MesosMasterState): string[] {
  if (m.registrationWait === undefined || m.registrationWait.timeout === null) return []
  return m.registrationWait.frameworks.filter((name) => !isFrameworkActive(m, name) && !isFrameworkRemoved(m, name))
}

/** Starts the wait. A new leader waits too, because all frameworks must register with it again. */
export function startRegistrationWait(m: MesosMasterState, ctx: MesosContext): void {
  if (m.registrationWait === undefined) return
  const timer = { kind: 'registrationTimeout', epoch: m.epoch } as const
  m.registrationWait.timeout = ctx.setTimer(timer, fromSeconds(REGISTRATION_TIMEOUT_s), 'background')
}

/** Ends the wait if no framework is missing. Returns whether the leader may make offers. */
export function tryToEndRegistrationWait(m: MesosMasterState, ctx: MesosContext): boolean {
  if (m.registrationWait === undefined || m.registrationWait.timeout === null) return true
  if (awaitedFrameworks(m).length > 0) return false
  ctx.cancelTimer(m.registrationWait.timeout)
  m.registrationWait.timeout = null
  return true
}

/** Ends the wait although frameworks are missing. They can still register later. */
export function onRegistrationTimeout(m: MesosMasterState, ctx: MesosContext): void {
  const missing = awaitedFrameworks(m)
  if (m.registrationWait !== undefined) m.registrationWait.timeout = null
  if (missing.length === 0) return
  ctx.explain?.({
    says: say`${masterAsSentenceSubject(ctx.self)} ${changedValueInSentence('stops waiting')} for ${formatShortList(missing)}, which did not register within ${REGISTRATION_TIMEOUT_s} s`,
  })
}

/** Returns a sentence that names the awaited frameworks, or undefined if the leader is not waiting. */
export function describeRegistrationWait(m: MesosMasterState, ctx: MesosContext): Sentence | undefined {
  const missing = awaitedFrameworks(m)
  if (missing.length === 0) return undefined
  return say`${masterAsSentenceSubject(ctx.self)} makes no offers until ${formatShortList(missing)} ${missing.length === 1 ? 'has' : 'have'} registered`
}
