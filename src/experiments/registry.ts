import type { Experiment } from './experiment.ts'

/** The experiments by name. Each is loaded on demand. */
const loaders: Readonly<Record<string, () => Promise<Experiment>>> = {
  'chord/path-length': async () => (await import('./chord/pathLength.ts')).chordPathLengthExperiment,
  'chord/load-balance': async () => (await import('./chord/loadBalance.ts')).chordLoadBalanceExperiment,
  'chord/failures': async () => (await import('./chord/failures.ts')).chordFailuresExperiment,
  'chord/churn': async () => (await import('./chord/churn.ts')).chordChurnExperiment,
  'chord/keys-moved': async () => (await import('./chord/keysMoved.ts')).keysMovedExperiment,
  'overlays/path-length': async () => (await import('./overlays/pathLength.ts')).dhtPathLengthExperiment,
  'overlays/state': async () => (await import('./overlays/tableSize.ts')).dhtTableSizeExperiment,
  'overlays/failures': async () => (await import('./overlays/failures.ts')).dhtFailuresExperiment,
  'overlays/join-cost': async () => (await import('./overlays/joinCost.ts')).dhtJoinCostExperiment,
  'quorum/pbs': async () => (await import('./quorum/pbs.ts')).boundedStalenessExperiment,
  'quorum/subsets': async () => (await import('./quorum/overlap.ts')).quorumOverlapExperiment,
  'quorum/availability': async () => (await import('./quorum/availability.ts')).quorumAvailabilityExperiment,
  'quorum/order-statistics': async () => (await import('./quorum/orderStatistics.ts')).orderStatisticsExperiment,
  'quorum/fan-out': async () => (await import('./quorum/fanOut.ts')).fanOutExperiment,
  'raft/election': async () => (await import('./raft/election.ts')).raftElectionExperiment,
  'raft/availability': async () => (await import('./raft/availability.ts')).raftAvailabilityExperiment,
  'mesos/allocator-scale': async () => (await import('./mesos/allocatorScale.ts')).allocatorScalabilityExperiment,
  'mesos/utilization': async () => (await import('./mesos/utilization.ts')).utilizationExperiment,
  'mesos/delay-scheduling': async () => (await import('./mesos/delayScheduling.ts')).delaySchedulingExperiment,
  'mesos/grain': async () => (await import('./mesos/granularity.ts')).taskGranularityExperiment,
  'mapreduce/stragglers': async () => (await import('./mapreduce/stragglers.ts')).stragglersExperiment,
  'mapreduce/failures': async () => (await import('./mapreduce/failures.ts')).workerFailuresExperiment,
  'mapreduce/scale-out': async () => (await import('./mapreduce/scaleOut.ts')).scaleOutExperiment,
  'mapreduce/combiner': async () => (await import('./mapreduce/combiner.ts')).combinerExperiment,
  'mapreduce/locality': async () => (await import('./mapreduce/locality.ts')).dataLocalityExperiment,
  'hdfs/rereplication': async () => (await import('./hdfs/rereplication.ts')).rereplicationExperiment,
  'tiers/requests': async () => (await import('./tiers/requests.ts')).multiTierRequestsExperiment,
  'threads/orders': async () => (await import('./threads/interleavings.ts')).interleavingsExperiment,
}

export const experimentNames: readonly string[] = Object.keys(loaders)

/** Loads an experiment by name. Returns undefined for an unknown name. */
export async function loadExperiment(name: string): Promise<Experiment | undefined> {
  return Object.hasOwn(loaders, name) ? loaders[name]?.() : undefined
}
