import { Kernel } from '../../../engine/kernel/kernel.ts'
import { RandomStream } from '../../../engine/kernel/random.ts'
import type { Address, Behaviour } from '../../../engine/kernel/role.ts'
import { DEFAULT_NETWORK } from '../../../engine/network/network.ts'
import { SCHEMA, type Scenario } from '../../../engine/scenario/scenario.ts'
import { centralDirectory, DIRECTORY, directoryPopulation } from '../../../protocols/chord/centralDirectory.ts'
import type { ChordConfig } from '../../../protocols/chord/config.ts'
import type { ChordState } from '../../../protocols/chord/messages.ts'
import { identifiers } from '../../../protocols/chord/population.ts'
import { chord } from '../../../protocols/chord/protocol.ts'
import { successorsOf } from '../../../protocols/chord/state.ts'
import { type Id, ownerOf } from '../../../protocols/dht/identifiers.ts'
import type { Design, Trouble } from './place.ts'

/** Bits of an identifier: room for a few thousand nodes, in numbers that can be read. */
export const BITS = 16
/** A node knows so many of the nodes after it: with one to spare, a crash leaves the ring in one piece. */
const SUCCESSORS = 2
/** The ring is always drawn from the same numbers, so that what changes is the design. */
const SEED = 1

/** What a system is asked to be. */
export interface System {
  readonly design: Design
  readonly nodes: number
  readonly trouble: Trouble
}

/** A system in the engine, with a count of who handles queries. */
export interface Built {
  readonly kernel: Kernel<unknown, unknown, unknown, unknown>
  /** The nodes, ascending; the directory is none of them. */
  readonly ids: readonly Id[]
  /** Entries that a node knows of others; in the directory's design, those of the directory. */
  readonly entries: readonly number[]
  /** How many queries each machine has taken in, by its address. */
  readonly handled: Map<Address, number>
  /** The machines that took in the latest query, in order. */
  trail: Address[]
}

export function build({ design, nodes, trouble }: System): Built {
  const workload = new RandomStream(SEED, 'workload')
  const config: ChordConfig = {
    bits: BITS,
    nodes: { count: nodes, placement: 'random' },
    keys: {},
    successors: SUCCESSORS,
    replicas: 1,
    virtualNodes: 1,
    variant: 'paper',
    routing: design === 'fingers' ? 'finger' : 'successor',
    mode: 'recursive',
    maintenance: 'manual',
  }
  const ids = identifiers(config, new RandomStream(SEED, 'workload'))
  if (design === 'directory') {
    return assemble(centralDirectory, directoryPopulation(ids), ids, () => [nodes])
  }
  const scenario: Scenario = {
    schema: SCHEMA,
    lab: 'chord',
    title: '',
    summary: '',
    seed: SEED,
    network: DEFAULT_NETWORK,
    config,
    actions: [],
    expect: [],
  }
  const population = chord.population(scenario, workload)
  return assemble(
    chord.behaviour(scenario),
    trouble === 'wrecked' ? wreckFingers(population, ids) : population,
    ids,
    (states) => states.map((state) => entriesOf(state as ChordState, design)),
  )
}

/** The same nodes with fingers that point anywhere. Successors stay as they are. */
function* wreckFingers(
  population: Iterable<readonly [Address, ChordState]>,
  ids: readonly Id[],
): Generator<readonly [Address, ChordState]> {
  const dice = new RandomStream(SEED, 'choices')
  for (const [id, state] of population) {
    yield [id, { ...state, fingers: state.fingers.map(() => ids[dice.below(ids.length)] as Id) }]
  }
}

/** Different nodes that a node knows. */
function entriesOf(state: ChordState, design: Design): number {
  return new Set([...successorsOf(state), ...(design === 'fingers' ? state.fingers : [])]).size
}

function assemble<S, M extends { readonly kind: string }, T, C>(
  behaviour: Behaviour<S, M, T, C>,
  population: Iterable<readonly [Address, S]>,
  ids: readonly Id[],
  entriesIn: (states: readonly S[]) => readonly number[],
): Built {
  const handled = new Map<Address, number>()
  const states: S[] = []
  const built: { trail: Address[] } = { trail: [] }
  const kernel = new Kernel(
    watched(behaviour, (address) => {
      handled.set(address, (handled.get(address) ?? 0) + 1)
      built.trail.push(address)
    }),
    DEFAULT_NETWORK,
    SEED,
  )
  for (const [address, state] of population) {
    kernel.addNode(address, state)
    states.push(state)
  }
  return Object.assign(built, {
    kernel: kernel as unknown as Built['kernel'],
    ids,
    entries: entriesIn(states),
    handled,
  })
}

/** The same nodes, and `takesIn` is told whenever one of them takes a query in. */
function watched<S, M extends { readonly kind: string }, T, C>(
  behaviour: Behaviour<S, M, T, C>,
  takesIn: (address: Address) => void,
): Behaviour<S, M, T, C> {
  const role = behaviour.role(DIRECTORY)
  const seen: typeof role = {
    ...role,
    onMessage(state, message, from, ctx) {
      if (message.kind === 'query') takesIn(ctx.self)
      role.onMessage(state, message, from, ctx)
    },
  }
  return { ...behaviour, role: () => seen }
}

/** What one query came to. */
export interface Asked {
  /** The machines that took it in, the node that was asked first left out. */
  readonly trail: readonly Address[]
  readonly answered: boolean
  /** Whether the answer names the live node that the key belongs to. */
  readonly right: boolean
}

/** Asks one query and waits until it is answered, or until nothing goes on any more. */
export function ask(built: Built, from: Id, key: Id, live: readonly Id[]): Asked {
  const { kernel } = built
  built.trail = []
  kernel.execute({ do: 'command', node: from, command: { do: 'lookup', key } })
  while (!kernel.settled) kernel.step()
  const operation = kernel.operations[kernel.operations.length - 1]
  const owner = (operation?.result as { owner: Id | null } | undefined)?.owner ?? null
  return { trail: built.trail, answered: owner !== null, right: owner === ownerOf(key, live) }
}
