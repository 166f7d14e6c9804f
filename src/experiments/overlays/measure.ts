import type { Rest } from '../chord/ring.ts'
import { type Control, type ExperimentResult, rests, type Series, type Values } from '../experiment.ts'
import { contenderOf, FIVE, titleOf } from './contenders.ts'
import { workloadOf } from './parameters.ts'
import { tablesOf } from './tables.ts'
import { Testbed } from './testbed.ts'
import { type Lookup, lookupsOf, nodesOf } from './workload.ts'

/** The results for one DHT. */
export interface Measured {
  /** The metrics by suffix. The summary adds the DHT's name as a prefix, so `Hops` becomes `canHops`. */
  readonly figures: Readonly<Record<string, number>>
  readonly points: Series['points']
}

/** Builds each DHT in turn from the same nodes, and measures it with the same lookups. */
export async function measureEach(
  values: Values,
  { lookups: count = 0, failedPercent = 0 }: { readonly lookups?: number; readonly failedPercent?: number },
  control: Control,
  measure: (testbed: Testbed, lookups: readonly Lookup[], rest: Rest) => Promise<Measured>,
): Promise<Omit<ExperimentResult, 'name'>> {
  const workload = workloadOf(values)
  const ids = nodesOf(workload)
  const names = FIVE.filter((name) => values.overlay === 'all' || values.overlay === name)
  const rest = rests(control)
  const summary: Record<string, number> = {}
  const series: Series[] = []
  let lookups: readonly Lookup[] | undefined
  for (const [i, name] of names.entries()) {
    const half =
      (which: number): Rest =>
      (share) =>
        rest((i + (which + share) / 2) / names.length)
    const contender = contenderOf(name, workload)
    const testbed = new Testbed(contender, await tablesOf(contender, ids, workload, half(0)), failedPercent)
    lookups ??= lookupsOf(workload, testbed.live, count)
    const { figures, points } = await measure(testbed, lookups, half(1))
    for (const [figure, value] of Object.entries(figures)) summary[name + figure] = value
    series.push({ name: titleOf(name), points })
  }
  return { parameters: values, summary, series, reference: [] }
}
