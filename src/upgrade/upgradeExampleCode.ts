import type { Scenario } from '../engine/scenario/scenario.ts'

/**
 * Gives a run of a released example today's code of that example. The run then has the example's figure and conclusion,
 * and its code does not look edited.
 */
export async function upgradeExampleCode(scenario: Scenario): Promise<Scenario> {
  if (scenario.lab !== 'custom') return scenario
  const { upgradeReleasedExample } = await import('./releasedExamples.ts')
  return { ...scenario, config: { source: upgradeReleasedExample((scenario.config as { source: string }).source) } }
}
