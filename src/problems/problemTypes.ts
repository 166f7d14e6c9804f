import { loadProtocol } from '../narration/registry.ts'
import type { ProblemDefinition, ProblemTypeWithDefinition } from './definition.ts'
import { createProblemRandomGenerator } from './problemRandom.ts'

/** New practice problems never have this seed, so an exercise's example reveals none of their answers. */
const EXAMPLE_SEED = 0

function defineType(
  id: string,
  topic: string,
  title: string,
  loadDefinition: () => Promise<ProblemDefinition>,
  prepareTypedValues?: () => Promise<void>,
): ProblemTypeWithDefinition {
  async function load() {
    const { generate, solve } = await loadDefinition()
    return (seed: number) => ({ type: id, seed, ...solve(generate(createProblemRandomGenerator(id, seed)), seed) })
  }
  async function loadExercise() {
    // The home page lists the types, and must not load the parsers of typed values.
    const { formatProblemFields } = await import('./definition.ts')
    const [definition] = await Promise.all([loadDefinition(), prepareTypedValues?.()])
    const given = definition.generate(createProblemRandomGenerator(id, EXAMPLE_SEED))
    return { example: formatProblemFields(definition, given), ...definition }
  }
  return { id, topic, title, load, loadDefinition, loadExercise }
}

/** Typed range boundaries run as a partition function in the sandbox. */
export const loadSandboxForRanges = async () =>
  (await import('../protocols/mapreduce/user-functions/sandbox.ts')).loadMapReduceSandbox()

/** The types of practice problems, in the order of the Practice page. */
export const PROBLEM_TYPES: readonly ProblemTypeWithDefinition[] = [
  defineType(
    'chord-owner',
    'Chord',
    'Key ownership',
    async () => (await import('./chord/ownerProblem.ts')).keyOwnerProblem,
  ),
  defineType(
    'chord-fingers',
    'Chord',
    'Finger table',
    async () => (await import('./chord/fingerProblem.ts')).fingerTableProblem,
  ),
  defineType(
    'chord-lookup',
    'Chord',
    'Lookup path',
    async () => (await import('./chord/lookupProblem.ts')).lookupPathProblem,
  ),
  defineType('chord-join', 'Chord', 'Join', async () => (await import('./chord/joinProblem.ts')).nodeJoinProblem),
  defineType(
    'quorum-overlap',
    'Quorums',
    'Quorum overlap',
    async () => (await import('./quorum/overlapProblem.ts')).quorumOverlapProblem,
  ),
  defineType(
    'quorum-stale-read',
    'Quorums',
    'Stale read',
    async () => (await import('./quorum/staleReadProblem.ts')).quorumStaleReadProblem,
  ),
  defineType('mesos-drf', 'Mesos', 'DRF', async () => {
    await loadProtocol('mesos')
    return (await import('./mesos/drfProblem.ts')).drfAllocationProblem
  }),
  defineType('mesos-offers', 'Mesos', 'Accept or decline?', async () => {
    await loadProtocol('mesos')
    return (await import('./mesos/offerProblem.ts')).offerRepliesProblem
  }),
  defineType(
    'hdfs-placement',
    'MapReduce and HDFS',
    'HDFS placement',
    async () => (await import('./hdfs/placementProblem.ts')).hdfsPlacementProblem,
  ),
  defineType(
    'hdfs-repair',
    'MapReduce and HDFS',
    'HDFS repair',
    async () => (await import('./hdfs/repairProblem.ts')).hdfsRepairProblem,
  ),
  defineType(
    'mapreduce-shuffle',
    'MapReduce and HDFS',
    'Shuffle',
    async () => (await import('./mapreduce/shuffleProblem.ts')).shuffleKeyProblem,
    loadSandboxForRanges,
  ),
  defineType(
    'mapreduce-network',
    'MapReduce and HDFS',
    'Pairs on the network',
    async () => (await import('./mapreduce/trafficProblem.ts')).shuffleTrafficProblem,
    loadSandboxForRanges,
  ),
  defineType(
    'mapreduce-crash',
    'MapReduce and HDFS',
    'Worker crash',
    async () => (await import('./mapreduce/crashProblem.ts')).workerCrashProblem,
  ),
  defineType('spark-stages', 'Spark', 'How many stages?', async () => {
    await loadProtocol('spark')
    return (await import('./spark/stageProblem.ts')).sparkStagesProblem
  }),
  defineType('clocks-timestamps', 'Logical clocks', 'Timestamps', async () => {
    await loadProtocol('custom')
    return (await import('./clocks/timestampProblem.ts')).timestampProblem
  }),
  defineType('two-phase-commit-outcome', 'Two-phase commit', 'Commit or block?', async () => {
    await loadProtocol('custom')
    return (await import('./consensus/commitProblem.ts')).twoPhaseCommitProblem
  }),
  defineType('paxos-value', 'Paxos', 'Value to propose', async () => {
    await loadProtocol('custom')
    return (await import('./consensus/paxosProblem.ts')).paxosValueProblem
  }),
  defineType('raft-election', 'Raft', 'Who can win?', async () => {
    await loadProtocol('raft')
    return (await import('./consensus/raftProblem.ts')).raftElectionProblem
  }),
]
