import type { KeyStepSubjects } from '../../../engine/scenario/scenario.ts'
import type { SparkAction, SparkConfig } from '../../../protocols/spark/config.ts'
import type { SparkFact } from '../../../protocols/spark/facts.ts'
import { type SparkNodeState, sparkDriverOf } from '../../../protocols/spark/state.ts'
import type { FinishedRun } from '../../story/labStory.ts'

export type FinishedSparkRun = FinishedRun<SparkNodeState, SparkConfig, SparkFact, SparkAction>

/** Lists the tasks of the latest submission, and the work that they repeated. */
export function summarizeSparkTasks({ end }: FinishedSparkRun) {
  const launched = Object.values(sparkDriverOf(end).tasks)
  const done = launched.flatMap(({ task, status }) => (status === 'done' ? task : []))
  const computed = done.flatMap(({ computes, executor }) => computes.map((item) => ({ ...item, executor })))
  const files = done.flatMap(({ shuffle, partition }) => (shuffle === null ? [] : `${shuffle} ${partition}`))
  return {
    launched,
    done,
    restored: computed.filter(({ recomputed, isCached }) => recomputed === 'lost' && isCached),
    uncached: computed.filter(({ recomputed }) => recomputed === 'notCached'),
    rewrittenFiles: files.length - new Set(files).size,
  }
}

/** The figure keeps the RDD of a key step in view. It finds the RDD by its name, as it does for a written key step. */
export function subjectsOfRdd({ end }: FinishedSparkRun, partition: { rdd: number } | undefined): KeyStepSubjects {
  const name = partition && sparkDriverOf(end).rdds[partition.rdd]?.name
  return name ? { parts: [name] } : {}
}
