// Reads the ring of a scenario, and gives a scenario another ring.
import type { Scenario } from '../../engine/scenario/scenario.ts'
import { createRecord, haveSameItemsInOrder, namesOfItems } from '../../engine/text/collections.ts'
import { formatCount } from '../../engine/text/plural.ts'
import type { ChordConfig, ChordScenario } from '../../protocols/chord/config.ts'
import { listNamedIdentifiers, withIdentifierBits } from '../../protocols/dht/hashedNames.ts'
import { type DhtId, sortIdsAscending } from '../../protocols/dht/identifiers.ts'
import { formatNodeId } from '../../protocols/dht/notation.ts'
import type { PracticeRing } from './ring.ts'

/** A longer list of nodes would not fit into a title. */
const MAX_DESCRIBED_CHARACTERS = 34

/** A ring that leaves its nodes or its keys to the scenario, which may generate them. */
export type PartialRing = Omit<PracticeRing, 'nodes'> & Partial<Pick<PracticeRing, 'nodes'>>

export function describeRing({ nodes, notation }: Pick<PracticeRing, 'nodes' | 'notation'>): string {
  const list = nodes.map((id) => formatNodeId(id, notation)).join(', ')
  if (nodes.length < 2 || list.length > MAX_DESCRIBED_CHARACTERS) return `Ring of ${formatCount(nodes.length, 'node')}`
  return `Ring of ${notation?.nodePrefix ? '' : 'nodes '}${list}`
}

export function readRingOfScenario(scenario: ChordScenario): PartialRing {
  const { bits, keys, firstFinger, routing, fingerRule, notation } = scenario.config
  return {
    bits,
    nodes: listNodes(scenario),
    keys: typeof keys.count === 'number' ? undefined : Object.keys(keys).map(Number),
    firstFinger,
    rule: routing === 'successor' ? routing : fingerRule,
    notation,
  }
}

/** A lesson's joins and crashes happen to its ring, but in "Build your own" they make the ring. */
function listNodes({ config, actions, basedOn }: ChordScenario): DhtId[] | undefined {
  if (!Array.isArray(config.nodes)) return undefined
  const nodes = new Set(config.nodes.map(Number))
  for (const action of basedOn === 'chord-build' ? actions : []) {
    if (action.do === 'join' || action.do === 'create' || action.do === 'recover') nodes.add(Number(action.node))
    if (action.do === 'leave' || action.do === 'crash') nodes.delete(Number(action.node))
  }
  return sortIdsAscending(nodes)
}

/** With the same nodes, the scenario keeps its actions. Other nodes give a stable ring without actions. */
export function applyRingToScenario(scenario: ChordScenario, ring: PartialRing): Scenario {
  const old = readRingOfScenario(scenario)
  const changeOf = (list: 'nodes' | 'keys') => {
    const ids = ring[list] && sortIdsAscending(new Set(ring[list]))
    return ids && old[list] && haveSameItemsInOrder(ids, old[list]) ? undefined : ids
  }
  const resized = ring.bits === old.bits ? scenario : (withIdentifierBits(scenario, ring.bits) as ChordScenario)
  const [nodes, keys] = [changeOf('nodes') ?? (doActionsFit(resized) ? undefined : ring.nodes), changeOf('keys')]
  const { fingerRule, firstFinger } = scenario.config
  const { rule = 'beforeKey' } = ring
  const hasSameRule = rule === 'successor' || rule === (fingerRule ?? 'beforeKey')
  const config = withoutUndefinedFields({
    ...resized.config,
    keys: keys ? storeKeys(keys, scenario.config) : dropKeysThatDoNotFit(resized.config),
    names: keepNames(resized, nodes, keys),
    routing: rule === 'successor' ? rule : 'finger',
    // The defaults are omitted, so that a change and its reversal give the original scenario.
    fingerRule: hasSameRule ? fingerRule : rule === 'atMostKey' ? rule : undefined,
    firstFinger: (ring.firstFinger ?? 0) === (firstFinger ?? 0) ? firstFinger : ring.firstFinger || undefined,
    notation: ring.notation,
  })
  if (nodes === undefined) {
    const hasRingAsTitle = old.nodes && scenario.title === describeRing({ nodes: old.nodes, notation: old.notation })
    const title = old.nodes && hasRingAsTitle ? describeRing({ ...ring, nodes: old.nodes }) : scenario.title
    return { ...resized, title, config }
  }
  const { schema, lab, seed, network, without, instead } = scenario
  const hint = rule === 'successor' ? 'its pointers' : 'its finger table'
  return {
    schema,
    lab,
    title: describeRing({ ...ring, nodes }),
    summary: `This ring of ${formatCount(nodes.length, 'node')} is stable, so all pointers are correct. Click a node to see ${hint}, or look up a key.`,
    seed,
    network,
    config: withoutUndefinedFields({ ...config, nodes, state: undefined, joinedNode: undefined, virtualNodes: 1 }),
    actions: [],
    expect: [],
    ...(without && { without }),
    ...(instead && { instead }),
  }
}

const withoutUndefinedFields = (fields: object): object =>
  Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined))

const doActionsFit = ({ actions, config }: ChordScenario): boolean =>
  actions
    .flatMap((action) => Object.entries(action))
    .every(([field, id]) => !['node', 'via', 'from', 'key'].includes(field) || !(Number(id) >= 2 ** config.bits))

function storeKeys(keys: readonly DhtId[], config: ChordConfig): Record<string, string> {
  const values = new Map<string, string | number>(Object.entries(config.keys))
  return createRecord(keys, (key) => String(values.get(`${key}`) ?? `V${key}`))
}

const dropKeysThatDoNotFit = ({ keys, bits }: ChordConfig): ChordConfig['keys'] =>
  typeof keys.count === 'number'
    ? { count: Math.min(keys.count, 2 ** bits) }
    : Object.fromEntries(Object.entries(keys).filter(([key]) => !(Number(key) >= 2 ** bits)))

/** Returns the hashed names of the nodes and keys that a new list still has. */
function keepNames(scenario: ChordScenario, nodes?: readonly DhtId[], keys?: readonly DhtId[]): ChordConfig['names'] {
  const named = listNamedIdentifiers(scenario)
  const namesIn = (ids: readonly DhtId[], kind: string) =>
    namesOfItems(named.filter((one) => one.kind === kind && ids.includes(one.identifier)))
  if (named.length === 0 || !(nodes || keys)) return scenario.config.names
  return {
    ...scenario.config.names,
    ...(nodes && { nodes: namesIn(nodes, 'node') }),
    ...(keys && { keys: namesIn(keys, 'key') }),
  }
}
