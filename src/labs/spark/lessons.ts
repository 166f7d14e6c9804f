import texts from 'virtual:lessons/spark'
import { builtInScenarioNameOf } from '../../store/session/openRun.ts'
import { attachButtonHandlersToLessons, goToKeyStepAndPerformAction } from '../builtInLessons.ts'
import type { LabLessons } from '../lesson.ts'
import type { SparkRun } from './typedRun.ts'

const FALLBACK: LabLessons['fallback'] = {
  suggestion: {
    question: 'How much work does cache() save when a program uses an RDD many times?',
    label: 'Open PageRank',
    path: '/spark/spark-pagerank',
    answer:
      'With cache(), Spark groups the links once, and all ten iterations read them from memory. Without it, every iteration groups them again.',
  },
  next: { title: 'Lazy evaluation', path: '/spark/spark-lazy' },
}

const RECOVERY = {
  question: 'Which partitions must Spark recompute if an executor with cached data crashes?',
  label: 'Open the recovery lesson',
  path: '/spark/spark-recovery',
  answer: 'Spark follows the lineage to recompute only the lost partitions and the shuffle files that they need.',
}

export const sparkLessons: LabLessons<SparkRun> = {
  byScenario: attachButtonHandlersToLessons(texts, {
    'spark-lazy': () => goToKeyStepAndPerformAction('jobDone(0)', { do: 'crash', node: 'E1' }),
  }),
  fallback: FALLBACK,
  fallbackFor: (opened) =>
    builtInScenarioNameOf(opened)?.startsWith('spark-pagerank') ? { ...FALLBACK, suggestion: RECOVERY } : FALLBACK,
}
