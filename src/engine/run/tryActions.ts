import { Kernel } from '../kernel/kernel.ts'
import { noopObserver } from '../kernel/observer.ts'
import type { UserOperation, World } from '../kernel/world.ts'
import { produceNextState } from '../record/draft.ts'
import type { Scenario, ScenarioAction } from '../scenario/scenario.ts'
import type { Protocol } from './protocol.ts'
import { instructionsForAction } from './run.ts'

/** The page tries requests between two frames, so it cannot wait for more steps than this. */
const MAX_STEPS = 10_000
const MAX_ACTIONS = 1_000

/**
 * Starts actions at the same moment in a copy of a world, and runs the protocol until their requests have returned or
 * nothing is left to do. The copy has no periodic maintenance and no random loss or latency, so it shows what this state allows.
 *
 * @returns the operation of each action, if that action has started one. Undefined if the requests take too many steps.
 */
export function tryActions<S, M, T, C>(
  protocol: Protocol<S, M, T, C>,
  scenario: Scenario,
  world: World<S>,
  actions: readonly ScenarioAction[],
): (UserOperation | undefined)[] | undefined {
  if (actions.length === 0) return []
  if (actions.length > MAX_ACTIONS) return undefined
  const { latency_ms } = scenario.network
  const network = {
    ...scenario.network,
    latency_ms: typeof latency_ms === 'number' ? latency_ms : 0,
    loss: 0,
    duplication: 0,
  }
  const kernel = new Kernel(protocol.behavior(scenario), network, scenario.seed, protocol.checking?.evaluateResult)
  kernel.startFrom(world)
  const pending = new Set<number>()
  kernel.attach({
    ...noopObserver<S>(),
    handle: (_node, state, handler) => produceNextState(state, handler, protocol.tableFields),
    operationChanged: ({ id, returned_us }) => (returned_us === undefined ? pending.add(id) : pending.delete(id)),
  })
  const positions = actions.map((action) => {
    const position = kernel.operations.length
    for (const instruction of instructionsForAction(action, protocol, scenario, kernel)) kernel.execute(instruction)
    return kernel.operations.length > position ? position : -1
  })
  while (pending.size > 0 && kernel.step()) if (kernel.steps > MAX_STEPS) return undefined
  return positions.map((position) => kernel.operations[position])
}
