import { Kernel } from '../../engine/kernel/kernel.ts'
import { RandomStream } from '../../engine/kernel/random.ts'
import type { LatencyDistribution } from '../../engine/network/latency.ts'
import { DEFAULT_NETWORK } from '../../engine/network/network.ts'
import { SCENARIO_SCHEMA_VERSION, type Scenario } from '../../engine/scenario/scenario.ts'
import { narratedChordProtocol } from '../../narration/chord/protocol.ts'
import type { ChordConfig } from '../../protocols/chord/config.ts'
import { createInitialChordNodesInBatches } from '../../protocols/chord/initialNodes.ts'
import type { ChordCommand, ChordMessage, ChordState, ChordTimer } from '../../protocols/chord/messages.ts'
import { ITEMS_BETWEEN_GENERATOR_YIELDS, pickDistinctRandomIntegers } from '../../protocols/dht/distinctIntegers.ts'
import { type DhtId, findKeyOwnerIndex } from '../../protocols/dht/identifiers.ts'
import type { DhtLookupResult } from '../../protocols/dht/lookupResults.ts'
import type { YieldToEventLoop } from '../experiment.ts'

type ChordKernel = Kernel<ChordState, ChordMessage, ChordTimer, ChordCommand>

/** The ring settings that an experiment specifies. The rest come from `DEFAULT_TEST_RING_CONFIG`. */
type ChordTestRingConfig = Partial<ChordConfig> & { readonly nodes: ChordNodes }
type ChordNodes = Extract<ChordConfig['nodes'], { readonly count: number }>

export const NO_OP_YIELD: YieldToEventLoop = async () => {}

/** Returns the seed for ring number `index` of an experiment. Different experiment seeds give different rings. */
export function seedOfTestRing(seed: number, index: number): number {
  return seed * 100_003 + index
}

export const DEFAULT_TEST_RING_CONFIG: Omit<ChordConfig, 'nodes'> = {
  bits: 32,
  keys: {},
  successors: 1,
  replicas: 1,
  virtualNodes: 1,
  variant: 'paper',
  routing: 'finger',
  mode: 'recursive',
  maintenance: 'manual',
}

/** The note for a result whose path length metrics are 0 because no lookup was answered. */
export const NO_LOOKUP_ANSWERED_NOTE =
  'No lookup was answered, so the path length could not be measured and is shown as 0.'

/** The result of one lookup. */
export interface ChordLookupOutcome {
  readonly owner: DhtId | null
  /**
   * The number of hops until the lookup reached the key's predecessor. The last hop, from the predecessor to the key's
   * owner, is not counted.
   */
  readonly forwardings: number
  /** The number of times that the lookup contacted a dead node before it reached the key's predecessor. */
  readonly timeouts: number
}

/**
 * Creates a simulation kernel that holds all nodes of a ring in their initial state. No invariants are checked while it
 * runs, because each experiment checks the lookup results itself.
 */
export async function createKernelWithChordNodes(
  config: ChordTestRingConfig,
  seed: number,
  yieldControl: YieldToEventLoop = NO_OP_YIELD,
  latency_ms: LatencyDistribution = 10,
): Promise<ChordKernel> {
  const fullConfig: ChordConfig = { ...DEFAULT_TEST_RING_CONFIG, ...config }
  const scenario = scenarioWithoutActions('chord', fullConfig, seed, { latency_ms, loss: 0, duplication: 0 })
  const kernel: ChordKernel = new Kernel(narratedChordProtocol.behavior(scenario), scenario.network, seed)
  const slices = countBuildSlices(fullConfig)
  let done = 0
  for (const member of createInitialChordNodesInBatches(fullConfig, new RandomStream(seed, 'workload'))) {
    if (member !== undefined) kernel.addNode(...member)
    if (member === undefined || kernel.addresses.length % ITEMS_BETWEEN_GENERATOR_YIELDS === 0)
      await yieldControl(++done / slices)
  }
  return kernel
}

/**
 * Returns the number of batches in which a ring is built, for reporting progress. Every node and every key counts
 * twice, because it is first generated and then added.
 */
function countBuildSlices({ nodes, virtualNodes, keys }: ChordConfig): number {
  const ids = (nodes as ChordNodes).count * virtualNodes
  return Math.ceil((2 * (ids + (typeof keys.count === 'number' ? keys.count : 0))) / ITEMS_BETWEEN_GENERATOR_YIELDS)
}

export async function buildChordTestRing(
  config: ChordTestRingConfig,
  seed: number,
  yieldControl: YieldToEventLoop = NO_OP_YIELD,
): Promise<ChordTestRing> {
  return new ChordTestRing(await createKernelWithChordNodes(config, seed, yieldControl), seed)
}

/** A simulated Chord ring for experiments, with the list of its live nodes. */
export class ChordTestRing {
  readonly kernel: ChordKernel
  readonly random: RandomStream
  /** The live nodes in ascending order. */
  live: DhtId[]

  constructor(kernel: ChordKernel, seed: number) {
    this.kernel = kernel
    this.random = new RandomStream(seed, 'choices')
    this.live = [...(kernel.addresses as readonly DhtId[])]
  }

  randomNode(): DhtId {
    return this.live[this.random.below(this.live.length)] as DhtId
  }

  randomIdentifier(bits = DEFAULT_TEST_RING_CONFIG.bits): DhtId {
    return this.random.below(2 ** bits)
  }

  /** Returns the live node that owns a key. */
  ownerOf(key: DhtId): DhtId {
    return this.live[findKeyOwnerIndex(key, this.live)] as DhtId
  }

  /** Sends a command to a node. The command takes effect as the simulation advances. */
  command(node: DhtId, command: ChordCommand): void {
    this.kernel.execute({ do: 'command', node, command })
  }

  /** Runs the simulation until no message is in flight. */
  settle(): void {
    while (!this.kernel.settled) this.kernel.step()
  }

  stateOf(id: DhtId): ChordState {
    return this.kernel.state(id) as ChordState
  }

  /** Crashes `count` randomly chosen nodes. */
  async crashRandomNodes(count: number, yieldControl: YieldToEventLoop): Promise<void> {
    const indexes = pickDistinctRandomIntegers(count, this.live.length, this.random)
    let crashed = 0
    for (const index of indexes) {
      this.kernel.execute({ do: 'crash', node: this.live[index] as DhtId })
      if (++crashed % ITEMS_BETWEEN_GENERATOR_YIELDS === 0) await yieldControl(crashed / count)
    }
    this.live = this.live.filter((_, index) => !indexes.has(index))
  }

  /** Runs one lookup to completion. No other lookup may be in progress. */
  lookup(from: DhtId, key: DhtId): ChordLookupOutcome {
    this.startLookup(from, key)
    this.settle()
    const found = toChordLookupOutcome(this.kernel.operations.at(-1)?.result)
    this.kernel.forgetOperations()
    return found
  }

  /** Starts a lookup. It becomes the kernel's last operation. */
  startLookup(from: DhtId, key: DhtId): void {
    this.command(from, { do: 'lookup', key })
  }
}

/** Converts the result of a lookup operation. An unanswered lookup has no owner. */
export function toChordLookupOutcome(result: unknown): ChordLookupOutcome {
  const answer = result as DhtLookupResult | undefined
  const timeouts = answer?.timeouts ?? 0
  if (answer === undefined || answer.owner === null) return { owner: null, forwardings: 0, timeouts }
  // `path` lists nodes, so it has `length - 1` hops. Subtract one more, because the last hop, to the owner, is not
  // counted.
  return { owner: answer.owner, forwardings: Math.max(0, answer.path.length - 2), timeouts }
}

/** Returns the scenario for an experiment that sends its commands directly to the kernel. */
export function scenarioWithoutActions<Config>(
  lab: string,
  config: Config,
  seed: number,
  network = DEFAULT_NETWORK,
): Scenario<Config, never> {
  return {
    schema: SCENARIO_SCHEMA_VERSION,
    lab,
    title: '',
    summary: '',
    seed,
    network,
    config,
    actions: [],
    expect: [],
  }
}
