import { loadProtocol } from '../narration/registry.ts'
import type { ProblemType } from './problem.ts'

/** The types of practice problems, in the order of the Practice page. */
export const PROBLEM_TYPES: readonly ProblemType[] = [
  // Chord
  {
    id: 'chord-owner',
    topic: 'Chord',
    title: 'Key ownership',
    load: async () => (await import('./chord/ownerProblem.ts')).generateOwnerProblem,
  },
  {
    id: 'chord-fingers',
    topic: 'Chord',
    title: 'Finger table',
    load: async () => (await import('./chord/fingerProblem.ts')).generateFingerProblem,
  },
  {
    id: 'chord-lookup',
    topic: 'Chord',
    title: 'Lookup path',
    load: async () => (await import('./chord/lookupProblem.ts')).generateLookupProblem,
  },
  {
    id: 'chord-join',
    topic: 'Chord',
    title: 'Join',
    load: async () => (await import('./chord/joinProblem.ts')).generateJoinProblem,
  },
  // Quorums
  {
    id: 'quorum-overlap',
    topic: 'Quorums',
    title: 'Quorum overlap',
    load: async () => (await import('./quorum/overlapProblem.ts')).generateQuorumOverlapProblem,
  },
  {
    id: 'quorum-stale-read',
    topic: 'Quorums',
    title: 'Stale read',
    load: async () => (await import('./quorum/staleReadProblem.ts')).generateQuorumStaleReadProblem,
  },
  // Mesos
  {
    id: 'mesos-drf',
    topic: 'Mesos',
    title: 'DRF',
    load: async () => {
      await loadProtocol('mesos')
      return (await import('./mesos/drfProblem.ts')).generateDrfProblem
    },
  },
  // MapReduce and HDFS
  {
    id: 'hdfs-placement',
    topic: 'MapReduce and HDFS',
    title: 'HDFS placement',
    load: async () => (await import('./hdfs/placementProblem.ts')).generateHdfsPlacementProblem,
  },
  {
    id: 'mapreduce-shuffle',
    topic: 'MapReduce and HDFS',
    title: 'Shuffle',
    load: async () => (await import('./mapreduce/shuffleProblem.ts')).generateShuffleProblem,
  },
  // Spark
  {
    id: 'spark-stages',
    topic: 'Spark',
    title: 'How many stages?',
    load: async () => {
      await loadProtocol('spark')
      return (await import('./spark/stageProblem.ts')).generateStageProblem
    },
  },
  // Logical clocks
  {
    id: 'clocks-timestamps',
    topic: 'Logical clocks',
    title: 'Timestamps',
    load: async () => {
      await loadProtocol('custom')
      return (await import('./clocks/timestampProblem.ts')).generateTimestampProblem
    },
  },
]
