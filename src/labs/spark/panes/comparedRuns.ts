import type { Scenario } from '../../../engine/scenario/scenario.ts'
import type { SparkConfig, SparkScenario } from '../../../protocols/spark/config.ts'
import { withoutCacheCalls } from '../../../protocols/spark/config.ts'
import { getCachedBuiltInScenario } from '../../../store/loading/builtInScenarios.ts'

export type BytesReadBenchmarkName = 'pageRank' | 'wordCount'

const KIND_BY_LESSON: Readonly<Record<string, BytesReadBenchmarkName>> = {
  'spark-pagerank': 'pageRank',
  'spark-pagerank-no-cache': 'pageRank',
  'spark-reduce-by-key': 'wordCount',
  'spark-group-by-key': 'wordCount',
}

const serializeWork = ({ config }: Scenario<SparkConfig>): string =>
  JSON.stringify([withoutCacheCalls(config.program), config.input])

/**
 * Returns the comparison to show for a scenario. Undefined unless the scenario has the program and the input of a
 * lesson.
 */
export function findBytesReadBenchmarkForScenario(scenario: SparkScenario): BytesReadBenchmarkName | undefined {
  return Object.entries(KIND_BY_LESSON).find(([name]) => {
    const lesson = getCachedBuiltInScenario<SparkConfig>(name)
    return lesson !== undefined && serializeWork(lesson) === serializeWork(scenario)
  })?.[1]
}
