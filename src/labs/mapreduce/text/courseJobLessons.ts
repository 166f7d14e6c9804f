import { PAGERANK_JOB, SECONDARY_SORT_JOB } from '../../../protocols/mapreduce/user-functions/courseJobs.ts'
import type { LabLessons } from '../../lesson.ts'
import { createRerunButtonWithConfig, mapReduceScenarioLink } from './lessonLinks.ts'

const SOURCE = 'Example job'

const { map, compare, reduce } = SECONDARY_SORT_JOB

/** The subject, summary and suggested next steps for the scenarios of `COURSE_JOBS`. */
export const courseJobLessons: LabLessons['byScenario'] = {
  'mapreduce-join': {
    subject: 'Joins',
    source: SOURCE,
    summary:
      'Map emits the join field as the key and tags each row with its table. The shuffle brings matching rows together, and reduce emits every pair of them.',
    suggestion: {
      question: 'With three reducers, does each user still meet all of their orders?',
      ...createRerunButtonWithConfig('Use three reducers', 'reducers', { reducers: 3 }),
    },
    next: mapReduceScenarioLink('top-bigrams', 'Top-k bigrams in two jobs'),
  },
  'mapreduce-top-bigrams': {
    subject: 'Job chains',
    source: SOURCE,
    summary:
      'A job groups its data only once, so counting and ranking need two jobs. In job 2, each combiner keeps its local top k, and one reducer merges them.',
    suggestion: {
      question: 'Without the combiners, how many candidates does the last reducer receive?',
      ...createRerunButtonWithConfig('Turn off the combiner', 'combiner', { combiner: false }),
    },
    next: mapReduceScenarioLink('secondary-sort', 'Secondary sort'),
  },
  'mapreduce-secondary-sort': {
    subject: 'Secondary sort',
    source: SOURCE,
    summary:
      'To sort values, move them into the key. Partition by the first part of the key, so that a group stays at one reducer, and sort by the whole key.',
    suggestion: {
      question: 'If a hash of the whole key chooses the reducer, does each city stay in one file?',
      ...createRerunButtonWithConfig('Remove the partition function', 'functions', { job: { map, compare, reduce } }),
    },
    next: mapReduceScenarioLink('matrix', 'Matrix multiplication'),
  },
  'mapreduce-matrix': {
    subject: 'Matrix multiplication',
    source: SOURCE,
    summary:
      'The key is a cell of the product. Map copies each entry to every cell that needs it, so the cells are independent, but the shuffle is larger than the input.',
    suggestion: {
      question: 'With a single reducer, does map emit fewer pairs?',
      ...createRerunButtonWithConfig('Use one reducer', 'reducers', { reducers: 1 }),
    },
    next: mapReduceScenarioLink('pagerank', 'PageRank'),
  },
  'mapreduce-pagerank': {
    subject: 'Iterative jobs',
    source: SOURCE,
    summary:
      'Each round is a complete job that reads the previous output from HDFS. The links never change, but every round must read, shuffle and write them again.',
    suggestion: {
      question: 'Page 1 had the ranks 2.7, 1.255 and 2.483. What is its rank after ten rounds?',
      ...createRerunButtonWithConfig('Run ten rounds', 'functions', { job: { ...PAGERANK_JOB, repeat: 10 } }),
    },
    next: { title: 'PageRank in Spark', path: '/spark/spark-pagerank' },
  },
}
