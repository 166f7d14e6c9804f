import type { World } from '../../engine/kernel/world.ts'
import { type SparkState, sparkDriverOf } from '../../protocols/spark/state.ts'
import { summarizeRun } from '../../scene/runSummary.ts'
import type { LabLessons, Lesson, LessonLink, LessonSuggestion } from '../lesson.ts'
import { addNextLessonLinks } from '../lessonSequence.ts'
import { describeRepeatedSparkWork } from './model/repeatedWork.ts'
import type { SparkRun } from './typedRun.ts'

const PAPER = 'Spark paper'
const STACK: LessonLink = { title: 'The whole stack', path: '/stack' }

const CRASH_AN_EXECUTOR: LessonSuggestion = {
  question: 'A cached partition has no replica. What happens if its executor crashes?',
  label: 'See an executor crash',
  path: '/spark/spark-recovery',
}

const CRASH_A_WORKER: LessonSuggestion = {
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

/** Adds the repeated work to the common summary, and suggests an experiment that the user has not just done. */
function summarizeEditedRun({ recording, protocol, scenario }: SparkRun): Lesson {
  const world = recording.frame(recording.length) as World<SparkState>
  const hasCrash = recording.steps.some(({ kind }) => kind === 'crash')
  const hasCache = sparkDriverOf(world).rdds.some(({ isCached }) => isCached)
  return {
    subject: scenario.title,
    summary: [describeRepeatedSparkWork(world), summarizeRun(recording, protocol, scenario)].filter(Boolean).join(' '),
    suggestion: hasCrash ? CRASH_A_WORKER : hasCache ? CRASH_AN_EXECUTOR : FALLBACK.suggestion,
    next: FALLBACK.next,
  }
}

export const sparkLessons: LabLessons<SparkRun> = {
  byScenario: addNextLessonLinks(
    'spark',
    {
      'spark-lazy': {
        subject: 'Lazy evaluation',
        source: `${PAPER}, section 2.2`,
        summary:
          'Transformations only build the lineage, and an action starts a job. The first job filled the cache, so the second job did not read the file.',
        suggestion: CRASH_AN_EXECUTOR,
      },
      'spark-dependencies': {
        subject: 'Narrow and wide dependencies',
        source: `${PAPER}, section 4`,
        summary:
          'Each shuffle ends a stage. join and reduceByKey need no shuffle if their inputs already have the right partitioner. mapValues keeps the partitioner, but map loses it.',
        suggestion: {
          question: 'PageRank joins the same links in every iteration. How many shuffles does an iteration need?',
          label: 'Open PageRank',
          path: '/spark/spark-pagerank',
        },
      },
      'spark-reduce-by-key': {
        subject: 'reduceByKey',
        summary:
          'reduceByKey adds up the values of each key before the shuffle, like a combiner in MapReduce. Only 6 of the 12 pairs went through the shuffle.',
        suggestion: {
          question: 'A combiner can give a wrong average. Why must the function of reduceByKey be associative?',
          label: 'Compute averages in MapReduce',
          path: '/mapreduce/mapreduce-average',
        },
      },
      'spark-group-by-key': {
        subject: 'groupByKey',
        summary:
          'groupByKey must keep every value, so all 12 pairs went through the shuffle. If you need only a sum or a count, reduceByKey gives the same result with less data.',
        suggestion: {
          question: 'Which part of a MapReduce job reduces the data before the shuffle?',
          label: 'Open MapReduce',
          path: '/mapreduce/mapreduce-pairs-combined',
        },
      },
      'spark-pagerank': {
        subject: 'PageRank with cache',
        source: `${PAPER}, section 3.2.2`,
        summary:
          'Spark read and grouped the links once and kept them in memory. Each iteration shuffled only the contributions to the ranks.',
        suggestion: {
          question: 'MapReduce needs one job per iteration. How often does it read and shuffle the links?',
          label: 'Open PageRank in MapReduce',
          path: '/mapreduce/mapreduce-pagerank',
        },
      },
      'spark-pagerank-no-cache': {
        subject: 'PageRank without cache',
        source: `${PAPER}, section 3.2.2`,
        summary:
          'Without cache(), Spark still reads the input only once, because it keeps shuffle files. But every iteration must fetch the links from those files and group them again.',
        suggestion: {
          question: 'With cache(), how often does Spark group the links?',
          label: 'Use cache()',
          path: '/spark/spark-pagerank',
        },
      },
      'spark-recovery': {
        subject: 'Recovery from lineage',
        source: `${PAPER}, section 5.1`,
        summary:
          'A crashed executor loses its cached partitions and its shuffle files. The lineage says how to compute them again, so Spark needs no replicas and repeats only the lost work.',
        suggestion: CRASH_A_WORKER,
      },
    },
    STACK,
  ),
  forEdited: summarizeEditedRun,
  fallback: FALLBACK,
}
