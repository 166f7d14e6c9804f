import type { LabContents } from '../lab.ts'

const BASICS = 'Jobs and stages'
const SHUFFLE = 'The cost of a shuffle'
const CACHE = 'Cache and recovery'

export const sparkContents: LabContents = {
  scenarios: [
    {
      name: 'spark-lazy',
      title: 'Nothing runs until an action',
      group: BASICS,
      keywords: 'RDD lazy evaluation transformation',
      opensInKeySteps: true,
    },
    {
      name: 'spark-dependencies',
      title: 'Narrow and wide dependencies',
      group: BASICS,
      keywords: 'RDD stage join partitioner DAG',
      opensInKeySteps: true,
    },
    {
      name: 'spark-reduce-by-key',
      title: 'Word count with reduceByKey',
      group: SHUFFLE,
      keywords: 'combiner',
      opensInKeySteps: true,
    },
    { name: 'spark-group-by-key', title: 'Word count with groupByKey', group: SHUFFLE, opensInKeySteps: true },
    { name: 'spark-pagerank', title: 'PageRank with cache', group: CACHE, keywords: 'iterative persist memory' },
    { name: 'spark-pagerank-no-cache', title: 'PageRank without cache', group: CACHE, keywords: 'iterative' },
    { name: 'spark-recovery', title: 'An executor crashes', group: CACHE, keywords: 'lineage recovery recompute' },
  ],
  pages: [],
  blankScenario: 'spark-new',
}
