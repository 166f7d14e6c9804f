import type { YieldToEventLoop } from '../../../experiments/experiment.ts'
import { buildDhtNodeStates, type DhtNodeStates } from '../../../experiments/overlays/buildTables.ts'
import { DhtTestbed } from '../../../experiments/overlays/DhtTestbed.ts'
import { COMPARED_DHT_NAMES, createDhtAdapter } from '../../../experiments/overlays/dhtAdapters.ts'
import { collectLookupStats, type DhtLookupStats } from '../../../experiments/overlays/lookupStats.ts'
import { generateDhtNodeIds, generateLookupRequests } from '../../../experiments/overlays/workload.ts'
import { arithmeticMean } from '../../../experiments/statistics.ts'
import { getOrCompute } from '../../../protocols/collections.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { dhtParametersForNodeCount } from './networkSizes.ts'

/** The five DHTs, built from the same nodes and with the same failed nodes. */
export type DhtNetworks = Awaited<ReturnType<typeof buildDhtNetworks>>

/** The routing tables for the most recently requested network size. They do not depend on which nodes fail. */
let cachedTables:
  | { readonly nodes: number; readonly ids: readonly DhtId[]; readonly tables: DhtNodeStates[] }
  | undefined

export async function buildDhtNetworks(nodes: number, fail: number, pause: YieldToEventLoop) {
  const workload = dhtParametersForNodeCount(nodes)
  if (cachedTables?.nodes !== nodes) cachedTables = { nodes, ids: generateDhtNodeIds(workload), tables: [] }
  const { ids, tables } = cachedTables
  const testbeds: DhtTestbed[] = []
  for (const [i, name] of COMPARED_DHT_NAMES.entries()) {
    const contender = createDhtAdapter(name, workload)
    tables[i] ??= await buildDhtNodeStates(contender, ids, workload, (share) =>
      pause((i + share) / COMPARED_DHT_NAMES.length),
    )
    testbeds.push(new DhtTestbed(contender, tables[i], fail))
  }
  return { workload, fail, live: testbeds[0]?.live ?? [], testbeds }
}

/** The number of lookups over which the means are computed. */
export const SAMPLE_LOOKUP_COUNT = 200

export interface MeanDhtLookupCosts extends DhtLookupStats {
  readonly entries: number
}

/**
 * Caches the mean lookup costs by node count and failure percentage. Both the comparison page and the code that
 * verifies a lecture's numbers use this cache.
 */
const meansCache = new Map<string, MeanDhtLookupCosts[]>()

/** Returns the mean metrics of each DHT, in the same order as `testbeds`. */
export async function measureMeanDhtLookupCosts(
  { workload, fail, live, testbeds }: DhtNetworks,
  pause: YieldToEventLoop,
): Promise<MeanDhtLookupCosts[]> {
  const name = `${workload.nodes} ${fail}`
  const means = getOrCompute(meansCache, name, () => [])
  const lookups = generateLookupRequests(workload, live, SAMPLE_LOOKUP_COUNT)
  for (const [i, testbed] of testbeds.entries())
    means[i] ??= {
      ...(await collectLookupStats(testbed, lookups, pause)),
      entries: arithmeticMean(live.map((id) => testbed.entriesOf(id))),
    }
  return means
}
