import type { World } from '../../engine/kernel/world.ts'
import { isNodeCrashed } from '../../engine/kernel/world.ts'
import type { Protocol } from '../../engine/run/protocol.ts'
import { ScenarioRun } from '../../engine/run/run.ts'
import type { Scenario, ScenarioAction } from '../../engine/scenario/scenario.ts'

/** The simulator copies the state of every node, so it does not run with more nodes than this. */
const MAX_NODES = 5000
const MAX_STEPS = 40_000

/** Returns the world after these actions, or undefined if simulating them would take too long. */
export type DhtWhatIfSimulator<S> = (actions: readonly ScenarioAction[]) => World<S> | undefined

/**
 * Returns a function that runs actions on a copy of the world, with no partition and no message loss, and returns the
 * resulting world. That function returns undefined if there are too many nodes.
 *
 * @param forgetRequests clears a node's pending requests, because the copy has no timers.
 */
export function createDhtWhatIfSimulator<S, M, T, C>(
  protocol: Protocol<S, M, T, C>,
  world: World<S>,
  scenario: Scenario,
  forgetRequests: (state: S) => void,
): DhtWhatIfSimulator<S> {
  const addresses = world.addresses.filter((address) => world.status(address) !== 'stopped')
  return (actions) => {
    if (addresses.length > MAX_NODES) return undefined
    const population = addresses.map((address) => {
      const state = structuredClone(world.state(address) as S)
      forgetRequests(state)
      return [address, state] as const
    })
    const run = new ScenarioRun({ ...protocol, initialNodes: () => population }, {
      ...scenario,
      actions,
      network: { latency_ms: scenario.network.latency_ms, loss: 0, duplication: 0 },
      until_ms: undefined,
    } as unknown as Scenario)
    for (const node of addresses) if (isNodeCrashed(world, node)) run.kernel.execute({ do: 'crash', node })
    run.toEnd(MAX_STEPS)
    return run.kernel
  }
}
