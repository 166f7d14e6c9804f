import type { Rest } from '../../../experiments/chord/ring.ts'
import { contenderOf, FIVE } from '../../../experiments/overlays/contenders.ts'
import { type Survey, survey } from '../../../experiments/overlays/survey.ts'
import { type Tables, tablesOf } from '../../../experiments/overlays/tables.ts'
import { Testbed } from '../../../experiments/overlays/testbed.ts'
import { lookupsOf, nodesOf, type Workload } from '../../../experiments/overlays/workload.ts'
import { mean } from '../../../experiments/statistics.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { workloadFor } from './sizes.ts'

/** The five DHTs, built from the same nodes and with the same failed nodes. */
export interface Field {
  readonly workload: Workload
  readonly fail: number
  readonly live: readonly DhtId[]
  readonly testbeds: readonly Testbed[]
}

/** The routing tables for the most recently requested network size. They do not depend on which nodes fail. */
let kept: { readonly nodes: number; readonly ids: readonly DhtId[]; readonly tables: Tables[] } | undefined

export async function fieldOf(nodes: number, fail: number, rest: Rest): Promise<Field> {
  const workload = workloadFor(nodes)
  if (kept?.nodes !== nodes) kept = { nodes, ids: nodesOf(workload), tables: [] }
  const { ids, tables } = kept
  const testbeds: Testbed[] = []
  for (const [i, name] of FIVE.entries()) {
    const contender = contenderOf(name, workload)
    tables[i] ??= await tablesOf(contender, ids, workload, (share) => rest((i + share) / FIVE.length))
    testbeds.push(new Testbed(contender, tables[i], fail))
  }
  return { workload, fail, live: testbeds[0]?.live ?? [], testbeds }
}

/** The number of lookups over which the means are computed. */
export const MANY = 200

export interface Means extends Survey {
  readonly entries: number
}

/** The means measured so far, by node count and failure percentage. The page and its key steps share this cache. */
const measured = new Map<string, Means[]>()

/** Returns the mean metrics of each DHT, in the same order as `testbeds`. */
export async function meansOf({ workload, fail, live, testbeds }: Field, rest: Rest): Promise<Means[]> {
  const name = `${workload.nodes} ${fail}`
  const means = measured.get(name) ?? []
  measured.set(name, means)
  const lookups = lookupsOf(workload, live, MANY)
  for (const [i, testbed] of testbeds.entries())
    means[i] ??= {
      ...(await survey(testbed, lookups, rest)),
      entries: mean(live.map((id) => testbed.entriesOf(id))),
    }
  return means
}
