import type { SparkConfig } from '../../../protocols/spark/config.ts'
import { getRunBeingEdited } from '../../../store/session/editScenario.ts'
import { builtInScenarioNameOf } from '../../../store/session/openRun.ts'
import type { SparkScenario } from '../typedRun.ts'

/** Returns the open scenario with a changed config, and without the key steps that described the old run. */
export function withSparkConfig(scenario: SparkScenario, changes: Partial<SparkConfig>): SparkScenario {
  const { beats: _, ...withoutKeySteps } = scenario
  const opened = getRunBeingEdited()
  // The player replaces the headlines of an edited lesson, but it would show those of any other scenario.
  const isLesson = opened !== undefined && builtInScenarioNameOf(opened) !== undefined
  return { ...(isLesson ? scenario : withoutKeySteps), config: { ...scenario.config, ...changes } }
}
