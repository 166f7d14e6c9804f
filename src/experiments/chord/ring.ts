import { Kernel } from '../../engine/kernel/kernel.ts'
import { RandomStream } from '../../engine/kernel/random.ts'
import type { Latency } from '../../engine/network/latency.ts'
import { SCHEMA, type Scenario } from '../../engine/scenario/scenario.ts'
import type { ChordConfig } from '../../protocols/chord/config.ts'
import type { ChordCommand, ChordMessage, ChordState, ChordTimer } from '../../protocols/chord/messages.ts'
import { populationInSlices } from '../../protocols/chord/population.ts'
import { chord } from '../../protocols/chord/protocol.ts'
import type { Answer } from '../../protocols/dht/answers.ts'
import { distinct, SLICE } from '../../protocols/dht/distinct.ts'
import { type Id, ownerIndex } from '../../protocols/dht/identifiers.ts'

export type ChordKernel = Kernel<ChordState, ChordMessage, ChordTimer, ChordCommand>

/** What an experiment tells of a ring; the rest is `RING_DEFAULTS`. */
export type RingConfig = Partial<ChordConfig> & { readonly nodes: ChordNodes }
type ChordNodes = Extract<ChordConfig['nodes'], { readonly count: number }>

/** Lets others have their turn, while a ring is being built or changed; `share` of that is done, 0..1. */
export type Rest = (share: number) => Promise<void>

export const NO_REST: Rest = async () => {}

/** The seed of ring number `index` of an experiment: other seeds of experiments give other rings. */
export function ringSeed(seed: number, index: number): number {
  return seed * 100_003 + index
}

export const RING_DEFAULTS: Omit<ChordConfig, 'nodes'> = {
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

/** Said of a result whose figures of answered lookups stand at 0 for want of any. */
export const NONE_ANSWERED = 'No lookup was answered, so the path length could not be measured and is shown as 0.'

/** What one lookup came to. */
export interface Lookup {
  readonly owner: Id | null
  /** Forwardings on the way to the node before the key; the last step to the owner is not counted. */
  readonly forwardings: number
  /** Dead nodes that were asked on that way. */
  readonly timeouts: number
}

/**
 * The nodes of a ring in a kernel: what a run of a scenario begins with. Answers are not judged: experiments do
 * that themselves, against the live nodes.
 */
export async function populated(
  config: RingConfig,
  seed: number,
  rest: Rest = NO_REST,
  latency_ms: Latency = 10,
): Promise<ChordKernel> {
  const whole: ChordConfig = { ...RING_DEFAULTS, ...config }
  const scenario: Scenario = {
    schema: SCHEMA,
    lab: 'chord',
    title: '',
    summary: '',
    seed,
    network: { latency_ms, loss: 0, duplication: 0 },
    config: whole,
    actions: [],
    expect: [],
  }
  const kernel: ChordKernel = new Kernel(chord.behaviour(scenario), scenario.network, seed)
  const slices = slicesOf(whole)
  let done = 0
  for (const member of populationInSlices(whole, new RandomStream(seed, 'workload'))) {
    if (member !== undefined) kernel.addNode(...member)
    if (member === undefined || kernel.addresses.length % SLICE === 0) await rest(++done / slices)
  }
  return kernel
}

/** In how many slices a ring is built: its nodes are drawn and made, its keys are drawn and stored. */
function slicesOf({ nodes, virtualNodes, keys }: ChordConfig): number {
  const ids = (nodes as ChordNodes).count * virtualNodes
  return Math.ceil((2 * (ids + (typeof keys.count === 'number' ? keys.count : 0))) / SLICE)
}

/** A ring for experiments to drive, once it is built. */
export async function buildRing(config: RingConfig, seed: number, rest: Rest = NO_REST): Promise<Ring> {
  return new Ring(await populated(config, seed, rest), seed)
}

/** A ring in the engine, with the list of its live nodes. */
export class Ring {
  readonly kernel: ChordKernel
  readonly dice: RandomStream
  /** Live nodes, ascending. */
  live: Id[]

  constructor(kernel: ChordKernel, seed: number) {
    this.kernel = kernel
    this.dice = new RandomStream(seed, 'choices')
    this.live = [...(kernel.addresses as readonly Id[])]
  }

  /** A node that lives, by chance. */
  someone(): Id {
    return this.live[this.dice.below(this.live.length)] as Id
  }

  /** An identifier of the ring, by chance. */
  identifier(bits = RING_DEFAULTS.bits): Id {
    return this.dice.below(2 ** bits)
  }

  /** The live node that owns a key. */
  ownerOf(key: Id): Id {
    return this.live[ownerIndex(key, this.live)] as Id
  }

  crash(id: Id): void {
    this.live.splice(ownerIndex(id, this.live), 1)
    this.kernel.execute({ do: 'crash', node: id })
  }

  /** So many nodes crash, by chance. */
  async crashSome(count: number, rest: Rest): Promise<void> {
    const places = distinct(count, this.live.length, this.dice)
    let crashed = 0
    for (const place of places) {
      this.kernel.execute({ do: 'crash', node: this.live[place] as Id })
      if (++crashed % SLICE === 0) await rest(crashed / count)
    }
    this.live = this.live.filter((_, place) => !places.has(place))
  }

  /** A lookup by itself, from its question to its answer. No other one may be under way. */
  lookup(from: Id, key: Id): Lookup {
    this.ask(from, key)
    const { kernel } = this
    while (!kernel.settled) kernel.step()
    const found = lookupOf(kernel.operations[kernel.operations.length - 1]?.result)
    kernel.forgetOperations()
    return found
  }

  /** Starts a lookup; its operation is the last one. */
  ask(from: Id, key: Id): void {
    this.kernel.execute({ do: 'command', node: from, command: { do: 'lookup', key } })
  }
}

/** The lookup that an operation's result describes; one without an answer has no owner. */
export function lookupOf(result: unknown): Lookup {
  const answer = result as Answer | undefined
  if (answer === undefined || answer.owner === null) {
    return { owner: null, forwardings: 0, timeouts: answer?.timeouts ?? 0 }
  }
  // The path ends with the owner.
  return {
    owner: answer.owner,
    forwardings: Math.max(0, answer.path.length - 2),
    timeouts: answer.timeouts ?? 0,
  }
}
