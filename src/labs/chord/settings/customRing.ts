import type { Scenario } from '../../../engine/scenario/scenario.ts'
import { namesOfItems } from '../../../engine/text/collections.ts'
import { parsePastedIntegers } from '../../../engine/text/pastedList.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import type { ChordScenario } from '../../../protocols/chord/config.ts'
import { listNamedIdentifiers, withIdentifierBits } from '../../../protocols/dht/hashedNames.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { sortIdsAscending } from '../../../protocols/dht/identifiers.ts'
import { minIdentifierBits } from '../../dht/minIdentifierBits.ts'

export const MAX_CUSTOM_RING_ID_BITS = 32
/**
 * The maximum length of the node list in a title such as "Ring of nodes 1, 4, 7". A longer title would not fit in the
 * lesson menu.
 */
const MAX_TITLE_LIST_LENGTH = 30

/** Parses a list of identifiers. Returns the nodes in ascending order. */
export function parseNodeList(text: string, bits: number): { readonly nodes: DhtId[] } | { readonly error: string } {
  const range = `With m = ${bits}, identifiers range from 0 to ${2 ** bits - 1}.`
  const parseBelow = (size: number) => parsePastedIntegers(text, { min: 0, max: size - 1, isDistinct: true })
  const parsed = parseBelow(2 ** bits)
  if (parsed.ok) {
    const nodes = sortIdsAscending(parsed.value)
    return nodes.length > 0 ? { nodes } : { error: 'Enter at least one node, for example 1, 4, 7.' }
  }
  const withMoreBits = parseBelow(2 ** MAX_CUSTOM_RING_ID_BITS)
  if (!withMoreBits.ok) return { error: parsed.error }
  const largest = Math.max(...withMoreBits.value)
  return { error: `Node ${largest} is too large. ${range} Increase m to ${largest.toString(2).length}.` }
}

/**
 * Creates a scenario with a ring of these nodes, correct pointers and no actions. It keeps the original keys and
 * protocol settings.
 */
export function createStableRingScenario(scenario: ChordScenario, nodes: readonly DhtId[]): Scenario {
  const { schema, lab, seed, network, without, instead } = scenario
  const { state: _state, names, ...config } = scenario.config
  const nodeNames = namesOfItems(
    listNamedIdentifiers(scenario).filter(({ kind, identifier }) => kind === 'node' && nodes.includes(identifier)),
  )
  const list = nodes.join(', ')
  const count = formatCount(nodes.length, 'node')
  const hint = config.routing === 'finger' ? 'its finger table' : 'its pointers'
  return {
    schema,
    lab,
    title: nodes.length > 1 && list.length <= MAX_TITLE_LIST_LENGTH ? `Ring of nodes ${list}` : `Ring of ${count}`,
    summary: `This ring of ${count} is stable, so all pointers are correct. Click a node to see ${hint}, or look up a key.`,
    seed,
    network,
    config: {
      ...config,
      nodes,
      virtualNodes: 1,
      ...((names || nodeNames.length > 0) && { names: { ...names, nodes: nodeNames } }),
    },
    actions: [],
    expect: [],
    ...(without && { without }),
    ...(instead && { instead }),
  }
}

/**
 * Returns the smallest number of bits that can hold every identifier in the scenario's nodes and actions. Stored keys
 * do not count, because `resizeRingIdSpace` drops the keys that do not fit.
 */
export const minRingIdentifierBits = (scenario: ChordScenario): number =>
  minIdentifierBits({ ...scenario, config: { ...scenario.config, keys: {} } })

/** Changes the number of bits in an identifier, and drops the stored keys that no longer fit. */
export function resizeRingIdSpace(scenario: ChordScenario, bits: number): ChordScenario {
  const resized = withIdentifierBits(scenario, bits) as ChordScenario
  const { config } = resized
  const size = 2 ** bits
  const keys =
    typeof config.keys.count === 'number'
      ? { count: Math.min(config.keys.count, size) }
      : Object.fromEntries(Object.entries(config.keys).filter(([key]) => !(Number(key) >= size)))
  return { ...resized, config: { ...config, keys } }
}
