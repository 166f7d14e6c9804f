import type { ComputedExperimentResult } from '../defineExperiment.ts'
import type { CurvePoints, ExperimentSeries, ParameterValues, YieldToEventLoop } from '../experiment.ts'
import { buildDhtNodeStates } from './buildTables.ts'
import { DhtTestbed } from './DhtTestbed.ts'
import { COMPARED_DHT_NAMES, createDhtAdapter, getDhtDisplayName } from './dhtAdapters.ts'
import { toDhtComparisonSettings } from './parameters.ts'
import { type DhtLookupRequest, generateDhtNodeIds, generateLookupRequests } from './workload.ts'

/** The results for one DHT. */
export interface ResultsOfOneDht {
  /** The metrics by name. The experiment's summary puts the DHT's name in front, so `Hops` becomes `chordHops`. */
  readonly figures: Readonly<Record<string, number>>
  readonly points: CurvePoints
}

/**
 * Builds each DHT in turn from the same nodes, crashes the fraction `failed` of them, and measures it with the same
 * `lookups` random lookups.
 */
export async function measureEachDht(
  values: ParameterValues & { readonly lookups?: number; readonly failed?: number },
  yieldControl: YieldToEventLoop,
  measure: (
    testbed: DhtTestbed,
    lookups: readonly DhtLookupRequest[],
    yieldControl: YieldToEventLoop,
  ) => Promise<ResultsOfOneDht>,
): Promise<ComputedExperimentResult> {
  const { lookups: count = 0, failed = 0 } = values
  const workload = toDhtComparisonSettings(values)
  const ids = generateDhtNodeIds(workload)
  const names = COMPARED_DHT_NAMES.filter((name) => values.overlay === 'all' || values.overlay === name)
  const summary: Record<string, number> = {}
  const series: ExperimentSeries[] = []
  let lookups: readonly DhtLookupRequest[] | undefined
  for (const [i, name] of names.entries()) {
    const half =
      (which: number): YieldToEventLoop =>
      (share) =>
        yieldControl((i + (which + share) / 2) / names.length)
    const adapter = createDhtAdapter(name, workload)
    const testbed = new DhtTestbed(adapter, await buildDhtNodeStates(adapter, ids, workload, half(0)), 100 * failed)
    lookups ??= generateLookupRequests(workload, testbed.live, count)
    const { figures, points } = await measure(testbed, lookups, half(1))
    for (const [figure, value] of Object.entries(figures)) summary[name + figure] = value
    series.push({ name: getDhtDisplayName(name), points })
  }
  return { summary, series }
}
