// This file is separate from upgradeFile.ts, because the first page load needs no other conversion.

import type { Scenario } from '../engine/scenario/scenario.ts'

/** Gives a changed run of an example protocol today's code of that example, so that the code does not look edited. */
export async function upgradeExampleCode(scenario: Scenario): Promise<Scenario> {
  if (scenario.lab !== 'custom' || scenario.basedOn === undefined) return scenario
  const { upgradeReleasedExample } = await import('../narration/custom/story/releasedExamples.ts')
  return { ...scenario, config: { source: upgradeReleasedExample((scenario.config as { source: string }).source) } }
}
