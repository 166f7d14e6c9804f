import type { Address } from '../../engine/kernel/role.ts'
import type { World } from '../../engine/kernel/world.ts'
import type { InvariantMonitor, InvariantMonitors } from '../../engine/run/invariantMonitor.ts'
import { isViolation } from '../../engine/run/violations.ts'
import { raftProperties } from './properties.ts'
import type { RaftServerState, RaftState } from './state.ts'

/**
 * Checks these invariants only when their inputs change. Most steps are heartbeats and timers, which change nothing
 * that they read.
 */
export function raftMonitors(world: World<RaftState>): InvariantMonitors {
  /** @param inputs the fields that the invariant reads. Servers replace them and never change them in place. */
  function checkOnChange(property: string, inputs: (server: RaftServerState) => readonly unknown[]): InvariantMonitor {
    const lastInputs = new Map<Address, readonly unknown[]>()
    return {
      afterStep(node) {
        const state = world.state(node)
        if (state === undefined || state.role === 'client') return false
        const [before, now] = [lastInputs.get(node), inputs(state)]
        if (before?.every((value, i) => value === now[i])) return false
        lastInputs.set(node, now)
        return isViolation(raftProperties.checkProperty(world, property))
      },
    }
  }
  return {
    LogMatching: checkOnChange('LogMatching', (s) => [s.log, s.snapshot]),
    LeaderCompleteness: checkOnChange('LeaderCompleteness', (s) => [s.log, s.snapshot, s.past, s.role, s.currentTerm]),
  }
}
