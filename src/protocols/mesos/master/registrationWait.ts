import { fromSeconds } from '../../../engine/kernel/time.ts'
import type { MesosContext } from '../facts.ts'
import type { MesosMasterState } from '../state.ts'
import { isFrameworkActive, isFrameworkRemoved } from './allocationState.ts'

// With `"registration": "together"`, a leader makes its first offer only when the scenario's initial frameworks have
// registered. Otherwise the first framework to register would be offered the whole cluster.

/** A framework retries its registration for this long. The limit keeps a crashed framework from blocking the others. */
const REGISTRATION_TIMEOUT_s = 10

/** Returns the frameworks that must still register before the leader makes offers. */
export function awaitedFrameworks(m: MesosMasterState): string[] {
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
  if (missing.length > 0) ctx.note?.({ kind: 'registrationTimedOut', missing, after_s: REGISTRATION_TIMEOUT_s })
}
