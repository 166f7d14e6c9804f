import type { ExerciseType } from './definition.ts'
import { loadSandboxForRanges, PROBLEM_TYPES } from './problemTypes.ts'

/** All problem types, and the questions that exist only for the user's own values. */
export const EXERCISE_TYPES: readonly ExerciseType[] = [
  ...PROBLEM_TYPES,
  {
    id: 'chord-join-fingers',
    topic: 'Chord',
    title: 'Fingers after a join',
    loadExercise: async () => (await import('./chord/changedFingersProblem.ts')).fingersAfterJoinProblem,
  },
  {
    id: 'chord-fail',
    topic: 'Chord',
    title: 'Node failure',
    loadExercise: async () => (await import('./chord/failureProblem.ts')).nodeFailureProblem,
  },
  {
    id: 'consistent-hashing',
    topic: 'Chord',
    title: 'Consistent hashing',
    loadExercise: async () => (await import('./hashing/hashingProblem.ts')).consistentHashingExercise,
  },
  {
    id: 'quorum-pairs',
    topic: 'Quorums',
    title: 'Legal pairs',
    loadExercise: async () => (await import('./quorum/legalPairsProblem.ts')).legalQuorumPairsProblem,
  },
  {
    id: 'quorum-availability',
    topic: 'Quorums',
    title: 'Votes and availability',
    loadExercise: async () => (await import('./quorum/availabilityProblem.ts')).quorumAvailabilityExercise,
  },
  {
    id: 'mapreduce-phases',
    topic: 'MapReduce and HDFS',
    title: 'Word count',
    loadExercise: async () =>
      (await Promise.all([import('./mapreduce/wordCountProblem.ts'), loadSandboxForRanges()]))[0].wordCountProblem,
  },
  {
    id: 'clocks-vectors',
    topic: 'Logical clocks',
    title: 'Given vectors',
    loadExercise: async () => (await import('./clocks/vectorProblem.ts')).givenVectorsExercise,
  },
]
