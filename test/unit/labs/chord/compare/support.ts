import type { Scenario } from '../../../../../src/engine/scenario/scenario.ts'
import {
  type ChordVariantRun,
  recordChordVariantRuns,
} from '../../../../../src/labs/chord/pages/variants/recordVariants.ts'
import {
  alignChordVariantRuns,
  type ChordVariantComparison,
} from '../../../../../src/labs/chord/pages/variants/variantComparison.ts'
import { getLoadedProtocol, loadProtocol } from '../../../../../src/narration/registry.ts'

/** Records a scenario under the three variants. */
export async function recordAllVariants(scenario: Scenario, maxSteps?: number): Promise<readonly ChordVariantRun[]> {
  await loadProtocol('chord')
  return new Promise((done, failed) => {
    recordChordVariantRuns(getLoadedProtocol('chord'), scenario, { progress() {}, done, failed }, maxSteps)
  })
}

export async function comparisonOf(scenario: Scenario): Promise<ChordVariantComparison> {
  return alignChordVariantRuns(getLoadedProtocol('chord'), scenario, await recordAllVariants(scenario))
}
