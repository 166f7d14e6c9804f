import type { ProblemType } from './problem.ts'

/** The types of practice problems, in the order of the Practice page. */
export const PROBLEM_TYPES: readonly ProblemType[] = [
  // Chord
  // Quorums
  // Mesos
  // MapReduce and HDFS
]
