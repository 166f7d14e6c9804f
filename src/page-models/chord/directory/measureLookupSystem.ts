import { mean } from 'd3-array'
import { RandomStream } from '../../../engine/kernel/random.ts'
import type { Address } from '../../../engine/kernel/role.ts'
import { withoutItem } from '../../../engine/text/collections.ts'
import { createYieldToEventLoop, type ExperimentCallbacks } from '../../../experiments/experiment.ts'
import { CENTRAL_DIRECTORY_ADDRESS } from '../../../protocols/chord/centralDirectory.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { buildLookupSystem, LOOKUP_SYSTEM_ID_BITS, type LookupSystemSpec, runLookupQuery } from './lookupSystem.ts'

/**
 * The normal number of queries per measurement. With successors only, a large ring runs fewer, because each query takes
 * many hops.
 */
export const QUERIES_PER_MEASUREMENT = 2000
const MAX_TOTAL_HOPS = 50_000
const MIN_QUERIES = 64

interface MeanAndMax {
  readonly mean: number
  readonly max: number
}

/** The results of running queries for random keys from random nodes. */
export interface LookupMeasurement {
  readonly system: LookupSystemSpec
  readonly queries: number
  /** The number of routing entries per node, or of the directory in the central design. */
  readonly entries: MeanAndMax
  /** The number of hops until an answered query reaches its key. */
  readonly steps: MeanAndMax
  /** The fraction of all queries that one machine handles. */
  readonly load: MeanAndMax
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
export const lookupMeasurementCache = new Map<string, LookupMeasurement>()
export const getLookupSystemCacheKey = ({ design, nodes, trouble }: LookupSystemSpec) => `${design} ${nodes} ${trouble}`

/** Returns the cached measurement of a system, or measures it now. */
export async function measureLookupSystem(
  system: LookupSystemSpec,
  control: ExperimentCallbacks,
): Promise<LookupMeasurement> {
  const key = getLookupSystemCacheKey(system)
  const found = lookupMeasurementCache.get(key) ?? (await runMeasurement(system, control))
  lookupMeasurementCache.set(key, found)
  return found
}

/**
 * Builds a system and runs the queries. To simulate a crash, it runs the example query once and crashes the first
 * machine that received it. The measured queries run after that.
 */
async function runMeasurement(system: LookupSystemSpec, control: ExperimentCallbacks): Promise<LookupMeasurement> {
  const yieldToBrowser = createYieldToEventLoop(control)
  const built = buildLookupSystem(system)
  // The node one third around the ring looks up a key at the end of the ring, which gives a path long enough to see.
  const example = { from: built.ids[Math.floor(built.ids.length / 3)] as DhtId, key: built.ids.at(-1) as DhtId }
  let path = runLookupQuery(built, example.from, example.key, built.ids).path
  const crashed = system.trouble === 'crashed' ? path[0] : undefined
  const live = withoutItem(built.ids, crashed)
  if (crashed !== undefined) {
    built.kernel.execute({ do: 'crash', node: crashed })
    path = runLookupQuery(built, example.from, example.key, live).path
  }
  built.handled.clear()
  const random = new RandomStream(1, 'choices')
  const queries = chooseQueryCount(system)
  const hopCounts: number[] = []
  let right = 0
  for (let i = 0; i < queries; i++) {
    const from = live[random.below(live.length)] as DhtId
    const result = runLookupQuery(built, from, random.below(2 ** LOOKUP_SYSTEM_ID_BITS), live)
    if (result.answered) hopCounts.push(result.path.length)
    if (result.isCorrect) right++
    await yieldToBrowser((i + 1) / queries)
  }
  const share = (address: Address) => (built.handled.get(address) ?? 0) / queries
  const machines = system.design === 'directory' ? [CENTRAL_DIRECTORY_ADDRESS, ...built.ids] : built.ids
  return {
    system,
    queries,
    entries: meanAndMax(built.entries),
    steps: meanAndMax(hopCounts),
    load: meanAndMax(machines.map(share)),
    answered: hopCounts.length / queries,
    right: right / queries,
    nodes: built.ids.map((id) => ({ id, load: share(id) })),
    directoryLoad: system.design === 'directory' ? share(CENTRAL_DIRECTORY_ADDRESS) : undefined,
    example: [example.from, ...path],
    crashed,
  }
}

/** With successors only, a query crosses half of the ring on average, so large rings get fewer queries. */
function chooseQueryCount({ design, nodes }: LookupSystemSpec): number {
  if (design !== 'successors') return QUERIES_PER_MEASUREMENT
  return Math.max(MIN_QUERIES, Math.min(QUERIES_PER_MEASUREMENT, Math.floor(MAX_TOTAL_HOPS / (nodes / 2))))
}

function meanAndMax(values: readonly number[]): MeanAndMax {
  return { mean: mean(values) ?? 0, max: Math.max(0, ...values) }
}
