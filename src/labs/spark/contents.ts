import type { LabContentsDefinition } from '../lab.ts'

export const sparkContents: LabContentsDefinition = {
  scenarioGroups: {
    'Jobs and stages': ['spark-lazy', 'spark-dependencies'],
    'The cost of a shuffle': ['spark-reduce-by-key', 'spark-group-by-key'],
    'Cache and recovery': ['spark-pagerank', 'spark-pagerank-no-cache', 'spark-recovery'],
  },
  pages: [],
  blankScenario: 'spark-new',
}
