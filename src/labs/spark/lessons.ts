import texts from 'virtual:lessons/spark'
import type { World } from '../../engine/kernel/world.ts'
import { type SparkNodeState, sparkDriverOf } from '../../protocols/spark/state.ts'

import { attachButtonHandlersToLessons } from '../builtInLessons.ts'
import type { LabLessons, Lesson, SuggestedLessonExperiment } from '../lesson.ts'
import { describeRepeatedSparkWork } from './model/repeatedWork.ts'
import type { SparkRun } from './typedRun.ts'

const CRASH_AN_EXECUTOR: SuggestedLessonExperiment = {
  question: 'A cached partition has no replica. What happens if its executor crashes?',
  label: 'See an executor crash',
  path: '/spark/spark-recovery',
}

const CRASH_A_WORKER: SuggestedLessonExperiment = {
  question: 'Which tasks does MapReduce run again when a worker crashes?',
  label: 'See a worker crash',
  path: '/mapreduce/mapreduce-worker-crash',
}

const FALLBACK: LabLessons['fallback'] = {
  suggestion: {
    question: 'How much work does cache() save when a program uses an RDD many times?',
    label: 'Open PageRank',
    path: '/spark/spark-pagerank',
  },
  next: { title: 'Lazy evaluation', path: '/spark/spark-lazy' },
}

/**
 * Summarizes an edited run, including the work that Spark repeated. Suggests an experiment that this run does not show.
 */
function summarizeEditedRun({ recording, scenario }: SparkRun): Lesson {
  const world = recording.frame(recording.length) as World<SparkNodeState>
  const hasCrash = recording.steps.some(({ kind }) => kind === 'crash')
  const hasCache = sparkDriverOf(world).rdds.some(({ isCached }) => isCached)
  return {
    subject: scenario.title,
    summary: describeRepeatedSparkWork(world) ?? '',
    suggestion: hasCrash ? CRASH_A_WORKER : hasCache ? CRASH_AN_EXECUTOR : FALLBACK.suggestion,
    next: FALLBACK.next,
  }
}

export const sparkLessons: LabLessons<SparkRun> = {
  byScenario: attachButtonHandlersToLessons(texts),
  forEdited: summarizeEditedRun,
  fallback: FALLBACK,
}
