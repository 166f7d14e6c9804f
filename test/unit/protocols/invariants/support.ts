import type { Address, Role } from '../../../../src/engine/kernel/role.ts'
import { simulate } from '../../../../src/engine/run/simulation.ts'
import type { Scenario } from '../../../../src/engine/scenario/scenario.ts'
import { getLoadedProtocol } from '../../../../src/narration/registry.ts'

type AnyRole = Role<unknown, unknown, unknown, unknown>

/** Returns the handlers that replace those of a correct role. */
export type RoleBug = (role: AnyRole, address: Address) => Partial<AnyRole>

/** A run that violates an invariant. With a `bug`, the same run without the bug must satisfy the invariant. */
export interface ViolationCase {
  readonly property: string
  readonly scenario: Scenario
  readonly bug?: RoleBug
}

/** A bug can make nodes retry forever. */
const MAX_STEPS = 8000

export function simulateWithBug(scenario: Scenario, bug: RoleBug | undefined) {
  const protocol = getLoadedProtocol(scenario.lab)
  const behavior: typeof protocol.behavior = (...parameters) => {
    const correct = protocol.behavior(...parameters)
    return { ...correct, role: (address) => ({ ...correct.role(address), ...bug?.(correct.role(address), address) }) }
  }
  return simulate({ ...protocol, behavior }, scenario, {
    onProgress({ steps }) {
      if (steps > MAX_STEPS) throw new Error('The run does not end')
    },
  })
}

/** Returns the verdict that a result gives. A violation at any step counts, even if the last state is correct. */
export function verdictOfRun({ property, scenario, bug }: ViolationCase): string | undefined {
  const { properties, violations } = simulateWithBug(scenario, bug)
  return violations?.some((violation) => violation.property === property) ? 'violated' : properties[property]
}

/** A bug that changes each message before its receiver handles it. */
export const corruptMessages =
  (change): RoleBug =>
  (role) => ({ onMessage: (state, message, from, ctx) => role.onMessage(state, change(message) || message, from, ctx) })

/** A bug that makes Spark's driver forget one of its tables before each action. */
export const forgetInSparkDriver =
  (field: string): RoleBug =>
  (role) => ({
    onTimer(state, timer, ctx) {
      if (timer.kind === 'runProgram') state[field] = {}
      role.onTimer(state, timer, ctx)
    },
  })

/** A bug that changes a node's state after the node has handled a message. */
export const corruptState =
  (change): RoleBug =>
  (role, address) => ({
    onMessage(state, message, from, ctx) {
      role.onMessage(state, message, from, ctx)
      change(state, address, message)
    },
  })
