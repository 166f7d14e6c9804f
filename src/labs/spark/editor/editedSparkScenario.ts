import type { SparkConfig, SparkScenario } from '../../../protocols/spark/config.ts'
import { getRunBeingEdited } from '../../../store/session/editScenario.ts'
import { builtInScenarioNameOf } from '../../../store/session/openRun.ts'

/**
 * Returns the scenario with a changed config. Unless it is based on a lesson, it loses its key steps, which describe
 * the old run.
 */
export function withChangedSparkConfig(scenario: SparkScenario, changes: Partial<SparkConfig>): SparkScenario {
  const { beats: _, ...withoutKeySteps } = scenario
  const opened = getRunBeingEdited()
  // An edited lesson can keep its key steps, because the player replaces their outdated headlines.
  const isLesson = opened !== undefined && builtInScenarioNameOf(opened) !== undefined
  return { ...(isLesson ? scenario : withoutKeySteps), config: { ...scenario.config, ...changes } }
}
