import type { Scenario } from '../../../engine/scenario/scenario.ts'
import { type SparkConfig, withoutCacheCalls } from '../../../protocols/spark/config.ts'
import { getCachedBuiltInScenario } from '../../../store/loading/builtInScenarios.ts'

export type ByteComparisonKind = 'pageRank' | 'wordCount'

const KIND_BY_LESSON: Readonly<Record<string, ByteComparisonKind>> = {
  'spark-pagerank': 'pageRank',
  'spark-pagerank-no-cache': 'pageRank',
  'spark-reduce-by-key': 'wordCount',
  'spark-group-by-key': 'wordCount',
}

const serializeWork = ({ config }: Scenario): string =>
  JSON.stringify([withoutCacheCalls((config as SparkConfig).program), (config as SparkConfig).input])

/** Returns the comparison that fits a scenario: none, unless it has the program and the input of a lesson. */
export function findByteComparisonKind(scenario: Scenario): ByteComparisonKind | undefined {
  return Object.entries(KIND_BY_LESSON).find(([name]) => {
    const lesson = getCachedBuiltInScenario(name)
    return lesson !== undefined && serializeWork(lesson) === serializeWork(scenario)
  })?.[1]
}
