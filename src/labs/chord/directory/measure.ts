import { RandomStream } from '../../../engine/kernel/random.ts'
import type { Address } from '../../../engine/kernel/role.ts'
import { createYieldControl, type ExperimentControl } from '../../../experiments/experiment.ts'
import { CENTRAL_DIRECTORY_ADDRESS } from '../../../protocols/chord/centralDirectory.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { ask, BITS, type Built, build, type System } from './designs.ts'

/** Fewer queries are run if each one crosses half of a large ring. */
export const QUERIES = 2000
const MOST_STEPS = 150_000
const FEWEST = 64

/** The results of running queries for random keys from random nodes. */
export interface Measured {
  readonly system: System
  readonly queries: number
  /** The number of routing entries per node, or of the directory in the central design. */
  readonly entries: { readonly mean: number; readonly max: number }
  /** The number of hops until an answered query reaches its key. */
  readonly steps: { readonly mean: number; readonly max: number }
  /** The fraction of all queries that one machine handles. */
  readonly load: { readonly mean: number; readonly max: number }
  /** The fractions of all queries (0 to 1) that were answered, and that were answered correctly. */
  readonly answered: number
  readonly right: number
  /** Each node with the fraction of queries that it handles, sorted by identifier. */
  readonly nodes: readonly { readonly id: DhtId; readonly load: number }[]
  /** The fraction of queries that the directory handles. Undefined in the other designs. */
  readonly directoryLoad: number | undefined
  /** The path of the example query: the starting node, then each machine that received it. */
  readonly example: readonly Address[]
  /** The crashed machine, which is the first hop of the example query. Undefined if nothing crashed. */
  readonly crashed: Address | undefined
}

/** Caches the measurements until the page is reloaded. The same system always gives the same results. */
export const known = new Map<string, Measured>()
export const nameOf = ({ design, nodes, trouble }: System) => `${design} ${nodes} ${trouble}`

/** Returns the cached measurement of a system, or measures it now. */
export async function measure(system: System, control: ExperimentControl): Promise<Measured> {
  const found = known.get(nameOf(system)) ?? (await tried(system, control))
  known.set(nameOf(system), found)
  return found
}

/**
 * Builds a system and runs the queries. If the system should have a crash, first crashes the first hop of the example
 * query.
 */
async function tried(system: System, control: ExperimentControl): Promise<Measured> {
  const rest = createYieldControl(control)
  const built = build(system)
  const example = exampleOf(built.ids)
  let way = ask(built, example.from, example.key, built.ids).path
  const crashed = system.trouble === 'crashed' ? way[0] : undefined
  const live = built.ids.filter((id) => id !== crashed)
  if (crashed !== undefined) {
    built.kernel.execute({ do: 'crash', node: crashed })
    way = ask(built, example.from, example.key, live).path
  }
  built.handled.clear()
  const dice = new RandomStream(1, 'choices')
  const queries = queriesFor(system)
  let steps = 0
  let longest = 0
  let answered = 0
  let right = 0
  for (let i = 0; i < queries; i++) {
    const asked = ask(built, live[dice.below(live.length)] as DhtId, dice.below(2 ** BITS), live)
    if (asked.answered) {
      answered++
      steps += asked.path.length
      longest = Math.max(longest, asked.path.length)
    }
    if (asked.isCorrect) right++
    await rest((i + 1) / queries)
  }
  const share = (address: Address) => (built.handled.get(address) ?? 0) / queries
  const machines = system.design === 'directory' ? [CENTRAL_DIRECTORY_ADDRESS, ...built.ids] : built.ids
  return {
    system,
    queries,
    entries: summaryOf(built.entries),
    steps: { mean: answered === 0 ? 0 : steps / answered, max: longest },
    load: summaryOf(machines.map(share)),
    answered: answered / queries,
    right: right / queries,
    nodes: built.ids.map((id) => ({ id, load: share(id) })),
    directoryLoad: system.design === 'directory' ? share(CENTRAL_DIRECTORY_ADDRESS) : undefined,
    example: [example.from, ...way],
    crashed,
  }
}

/** The node one third around the ring looks up a key at the end of the ring, which gives a path long enough to see. */
function exampleOf(ids: Built['ids']): { readonly from: DhtId; readonly key: DhtId } {
  const from = ids[Math.floor(ids.length / 3)] as DhtId
  return { from, key: ids[ids.length - 1] as DhtId }
}

/** With successors only, a query crosses half of the ring on average, so large rings get fewer queries. */
function queriesFor({ design, nodes }: System): number {
  if (design !== 'successors') return QUERIES
  return Math.max(FEWEST, Math.min(QUERIES, Math.floor(MOST_STEPS / (nodes / 2))))
}

function summaryOf(values: readonly number[]): { readonly mean: number; readonly max: number } {
  let sum = 0
  let max = 0
  for (const value of values) {
    sum += value
    max = Math.max(max, value)
  }
  return { mean: sum / values.length, max }
}
