import { loadProtocol } from '../narration/registry.ts'
import type { ProblemType } from './problem.ts'

const defineType = (id: string, topic: string, title: string, load: ProblemType['load']): ProblemType => ({
  id,
  topic,
  title,
  load,
})

/** The types of practice problems, in the order of the Practice page. */
export const PROBLEM_TYPES: readonly ProblemType[] = [
  defineType(
    'chord-owner',
    'Chord',
    'Key ownership',
    async () => (await import('./chord/ownerProblem.ts')).generateKeyOwnerProblem,
  ),
  defineType(
    'chord-fingers',
    'Chord',
    'Finger table',
    async () => (await import('./chord/fingerProblem.ts')).generateFingerTableProblem,
  ),
  defineType(
    'chord-lookup',
    'Chord',
    'Lookup path',
    async () => (await import('./chord/lookupProblem.ts')).generateLookupProblem,
  ),
  defineType('chord-join', 'Chord', 'Join', async () => (await import('./chord/joinProblem.ts')).generateJoinProblem),
  defineType(
    'quorum-overlap',
    'Quorums',
    'Quorum overlap',
    async () => (await import('./quorum/overlapProblem.ts')).generateQuorumOverlapProblem,
  ),
  defineType(
    'quorum-stale-read',
    'Quorums',
    'Stale read',
    async () => (await import('./quorum/staleReadProblem.ts')).generateQuorumStaleReadProblem,
  ),
  defineType('mesos-drf', 'Mesos', 'DRF', async () => {
    await loadProtocol('mesos')
    return (await import('./mesos/drfProblem.ts')).generateDrfProblem
  }),
  defineType(
    'hdfs-placement',
    'MapReduce and HDFS',
    'HDFS placement',
    async () => (await import('./hdfs/placementProblem.ts')).generateHdfsPlacementProblem,
  ),
  defineType(
    'mapreduce-shuffle',
    'MapReduce and HDFS',
    'Shuffle',
    async () => (await import('./mapreduce/shuffleProblem.ts')).generateShuffleProblem,
  ),
  defineType('spark-stages', 'Spark', 'How many stages?', async () => {
    await loadProtocol('spark')
    return (await import('./spark/stageProblem.ts')).generateSparkStagesProblem
  }),
  defineType('clocks-timestamps', 'Logical clocks', 'Timestamps', async () => {
    await loadProtocol('custom')
    return (await import('./clocks/timestampProblem.ts')).generateTimestampProblem
  }),
]
