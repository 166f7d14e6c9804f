import type { YieldControl } from '../../../experiments/chord/ring.ts'
import { COMPARED_DHTS, createDhtAdapter } from '../../../experiments/overlays/contenders.ts'
import { collectLookupStats, type DhtLookupStats } from '../../../experiments/overlays/survey.ts'
import { buildDhtNodeStates, type DhtNodeStates } from '../../../experiments/overlays/tables.ts'
import { DhtTestbed } from '../../../experiments/overlays/testbed.ts'
import { type DhtWorkload, generateLookupRequests, workloadNodeIds } from '../../../experiments/overlays/workload.ts'
import { arithmeticMean } from '../../../experiments/statistics.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { workloadFor } from './sizes.ts'

/** The five DHTs, built from the same nodes and with the same failed nodes. */
export interface Field {
  readonly workload: DhtWorkload
  readonly fail: number
  readonly live: readonly DhtId[]
  readonly testbeds: readonly DhtTestbed[]
}

/** The routing tables for the most recently requested network size. They do not depend on which nodes fail. */
let kept: { readonly nodes: number; readonly ids: readonly DhtId[]; readonly tables: DhtNodeStates[] } | undefined

export async function fieldOf(nodes: number, fail: number, rest: YieldControl): Promise<Field> {
  const workload = workloadFor(nodes)
  if (kept?.nodes !== nodes) kept = { nodes, ids: workloadNodeIds(workload), tables: [] }
  const { ids, tables } = kept
  const testbeds: DhtTestbed[] = []
  for (const [i, name] of COMPARED_DHTS.entries()) {
    const contender = createDhtAdapter(name, workload)
    tables[i] ??= await buildDhtNodeStates(contender, ids, workload, (share) =>
      rest((i + share) / COMPARED_DHTS.length),
    )
    testbeds.push(new DhtTestbed(contender, tables[i], fail))
  }
  return { workload, fail, live: testbeds[0]?.live ?? [], testbeds }
}

/** The number of lookups over which the means are computed. */
export const MANY = 200

export interface Means extends DhtLookupStats {
  readonly entries: number
}

/** The means measured so far, by node count and failure percentage. The page and its key steps share this cache. */
const measured = new Map<string, Means[]>()

/** Returns the mean metrics of each DHT, in the same order as `testbeds`. */
export async function meansOf({ workload, fail, live, testbeds }: Field, rest: YieldControl): Promise<Means[]> {
  const name = `${workload.nodes} ${fail}`
  const means = measured.get(name) ?? []
  measured.set(name, means)
  const lookups = generateLookupRequests(workload, live, MANY)
  for (const [i, testbed] of testbeds.entries())
    means[i] ??= {
      ...(await collectLookupStats(testbed, lookups, rest)),
      entries: arithmeticMean(live.map((id) => testbed.entriesOf(id))),
    }
  return means
}
