import type { LabLessons, LessonLink, LessonSuggestion } from '../lesson.ts'
import { addNextLessonLinks } from '../lessonSequence.ts'

const PAPER = 'Spark paper'
const STACK: LessonLink = { title: 'The whole stack', path: '/stack' }

const CRASH_AN_EXECUTOR: LessonSuggestion = {
  question: 'A cached partition has no replica. What happens if its executor crashes?',
  label: 'See an executor crash',
  path: '/spark/spark-recovery',
}

export const sparkLessons: LabLessons = {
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
          'A wide dependency needs a shuffle, and each shuffle ends a stage. A join is narrow if both inputs have the same partitioner, because equal keys are already in matching partitions.',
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
        suggestion: {
          question: 'Which tasks does MapReduce run again when a worker crashes?',
          label: 'See a worker crash',
          path: '/mapreduce/mapreduce-worker-crash',
        },
      },
    },
    STACK,
  ),
  fallback: { suggestion: CRASH_AN_EXECUTOR, next: { title: 'Lazy evaluation', path: '/spark/spark-lazy' } },
}
