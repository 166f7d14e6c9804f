import type { Scenario } from '../../engine/scenario/scenario.ts'
import type { DhtId } from '../../protocols/dht/identifiers.ts'
import { restoreScenarioNames } from '../../protocols/dht/names.ts'

/**
 * Returns the smallest number of bits that fits every identifier of a scenario. Names are hashed, so they fit any
 * number of bits.
 */
export function fewestBits(scenario: Scenario): number {
  const { config, actions } = restoreScenarioNames(scenario)
  const { nodes, keys } = config as {
    nodes: readonly DhtId[] | { count: number }
    keys: Record<string, unknown>
  }
  const named = actions.flatMap(({ node, via, from, key }) => [node, via, from, key])
  const drawn = 'count' in nodes ? [nodes.count - 1] : nodes
  const stored = typeof keys.count === 'number' ? [keys.count - 1] : Object.keys(keys).map(Number)
  const greatest = [...named, ...drawn, ...stored].reduce<number>(
    (most, id) => (typeof id === 'number' && id > most ? id : most),
    0,
  )
  return Math.max(3, Math.ceil(Math.log2(greatest + 1)))
}
