import { secondsToMicroseconds } from '../../../engine/kernel/time.ts'
import type { MesosHandlerContext } from '../facts.ts'
import type { MesosMasterState } from '../state.ts'
import { isFrameworkActive, isFrameworkRemoved } from './allocationState.ts'

// With `"registration": "together"`, a leader makes its first offer only when the scenario's initial frameworks have
// registered. Otherwise the first framework to register would be offered the whole cluster.

/** The leader waits at most this long for the initial frameworks, so that a crashed one cannot block the others. */
const REGISTRATION_TIMEOUT_s = 10

/** Returns the frameworks that must still register before the leader makes offers. */
export function frameworksYetToRegister(m: MesosMasterState): string[] {
  if (m.registrationWait === undefined || m.registrationWait.timeout === null) return []
  return m.registrationWait.frameworks.filter((name) => !isFrameworkActive(m, name) && !isFrameworkRemoved(m, name))
}

/**
 * Starts waiting for the initial frameworks. A new leader waits too, because all frameworks must register with it
 * again.
 */
export function startWaitingForFrameworks(m: MesosMasterState, ctx: MesosHandlerContext): void {
  if (m.registrationWait === undefined) return
  const timer = { kind: 'registrationTimeout', epoch: m.epoch } as const
  m.registrationWait.timeout = ctx.setTimer(timer, secondsToMicroseconds(REGISTRATION_TIMEOUT_s), 'background')
}

/** Stops waiting if all initial frameworks have registered. Returns whether the leader may make offers. */
export function stopWaitingIfAllRegistered(m: MesosMasterState, ctx: MesosHandlerContext): boolean {
  if (m.registrationWait === undefined || m.registrationWait.timeout === null) return true
  if (frameworksYetToRegister(m).length > 0) return false
  ctx.cancelTimer(m.registrationWait.timeout)
  m.registrationWait.timeout = null
  return true
}

/** Stops waiting for the initial frameworks. Those that are missing can still register later. */
export function onRegistrationTimeout(m: MesosMasterState, ctx: MesosHandlerContext): void {
  const missing = frameworksYetToRegister(m)
  if (m.registrationWait !== undefined) m.registrationWait.timeout = null
  if (missing.length > 0) ctx.note?.({ kind: 'registrationTimedOut', missing, after_s: REGISTRATION_TIMEOUT_s })
}
