import { RandomStream } from '../../../engine/kernel/random.ts'
import { nodesNamedByAction } from '../../../engine/run/commonActions.ts'
import type { Scenario } from '../../../engine/scenario/scenario.ts'
import {
  restoreNodeAndKeyNames,
  widenIdentifiersToBits,
  withIdentifierBits,
} from '../../../protocols/dht/hashedNames.ts'
import { generateHashedMachineIds } from '../../../protocols/dht/nameHashing.ts'
import type { OverlayConfig, OverlayScenario } from '../../../protocols/overlays/config.ts'
import { initialOverlayIdsInJoinOrder } from '../../../protocols/overlays/population.ts'

/** Returns the number of bits in one digit of an ID. Only Pastry and Tapestry group bits into digits. */
export const bitsPerIdDigit = ({ overlay, digitBits }: OverlayConfig): number =>
  overlay === 'pastry' || overlay === 'tapestry' ? digitBits : 1

export const countOverlayNodes = ({ nodes }: OverlayConfig): number =>
  Array.isArray(nodes) ? nodes.length : nodes.count

/**
 * Returns the scenario with the given config values. An ID must consist of whole digits, so `bits` is rounded up to a
 * multiple of the digit size (or down, to stay within 32 bits).
 */
export function withOverlayConfig(scenario: OverlayScenario, values: Partial<OverlayConfig>): OverlayScenario {
  const config = { ...scenario.config, ...values }
  const unit = bitsPerIdDigit(config)
  const bits = unit * Math.min(Math.ceil(config.bits / unit), Math.floor(32 / unit))
  return withIdentifierBits({ ...scenario, config: { ...config, bits: scenario.config.bits } }, bits) as OverlayScenario
}

/**
 * Returns the scenario with `count` nodes. To shrink it, removes the nodes that joined last, except those that appear
 * in an action. To grow it, adds nodes with hashed IDs.
 *
 * If the nodes would fill more than half of the ID space, all IDs get more bits at the end. This keeps their relative
 * positions.
 */
export function withOverlayNodeCount(scenario: OverlayScenario, count: number): Scenario {
  const old = scenario.config
  const { bits } = withOverlayConfig(scenario, {
    bits: 2 * count > 2 ** old.bits ? Math.ceil(Math.log2(count)) + 3 : old.bits,
  }).config
  const listed = { ...old, nodes: initialOverlayIdsInJoinOrder(old, new RandomStream(scenario.seed, 'workload')) }
  const wide = widenIdentifiersToBits({ ...scenario, config: listed }, bits) as Scenario<typeof listed>
  const { tables: _tables, nodes: first, ...config } = wide.config
  const named = new Set(
    wide.actions.flatMap((action) => [
      ...nodesNamedByAction(action),
      'via' in action ? action.via : undefined,
      'from' in action ? action.from : undefined,
    ]),
  )
  const nodes = new Set(first)
  for (const id of first.toReversed()) if (nodes.size > count && !named.has(id)) nodes.delete(id)
  for (const [, id] of generateHashedMachineIds(Math.min(2 ** bits, count + named.size), 1, bits))
    if (nodes.size < count && !named.has(id)) nodes.add(id)
  return restoreNodeAndKeyNames({ ...wide, config: { ...config, nodes: [...nodes] } })
}
