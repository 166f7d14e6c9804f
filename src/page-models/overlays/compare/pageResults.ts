import type { RunResultSnapshot } from '../../../engine/run/resultSnapshot.ts'
import { createYieldToEventLoop } from '../../../experiments/experiment.ts'
import { NO_OP_EXPERIMENT_CALLBACKS } from '../../silentComputation.ts'
import { DHT_DESCRIPTIONS } from './dhtDescriptions.ts'
import { buildDhtNetworks, type MeanDhtLookupCosts, measureMeanDhtLookupCosts } from './dhtNetworks.ts'
import { type LookupComparedAcrossDhts, runSameLookupInAllDhts } from './lookupComparison.ts'
import { getPercentOfCorrectDhtLookups } from './lookupMetrics.ts'
import { dhtComparisonUrlCodec } from './urlState.ts'

/** Runs the five lookups that a URL state describes. */
export async function loadDhtComparison(
  urlState: string,
): Promise<{ comparison: LookupComparedAcrossDhts; step: number }> {
  const state = dhtComparisonUrlCodec.read(urlState)
  const comparison = runSameLookupInAllDhts(
    await buildDhtNetworks(state.nodes, state.fail, createYieldToEventLoop(NO_OP_EXPERIMENT_CALLBACKS)),
    state,
  )
  return { comparison, step: Math.min(state.step, comparison.end) }
}

/** Computes the numbers that the comparison page shows for a URL state. */
export async function computeDhtComparisonPageResults(urlState: string): Promise<RunResultSnapshot> {
  const { comparison, step } = await loadDhtComparison(urlState)
  const means = await measureMeanDhtLookupCosts(comparison.networks, createYieldToEventLoop(NO_OP_EXPERIMENT_CALLBACKS))
  return Object.fromEntries(
    comparison.runs.map((lookup, i) => {
      const { name, key, workload, owner, isCorrect } = lookup
      const { keyText, distance } = DHT_DESCRIPTIONS[name]
      const many = means[i] as MeanDhtLookupCosts
      const mean = {
        hops: Math.round(many.hops),
        entries: Math.round(many.entries),
        right: getPercentOfCorrectDhtLookups(many),
      }
      return [name, { key: keyText(key, workload), distance: distance(lookup, step), owner, isRight: isCorrect, mean }]
    }),
  )
}
