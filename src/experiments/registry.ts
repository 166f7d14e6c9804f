import type { Experiment } from './experiment.ts'

/** The experiments by name. Each is loaded on demand. */
const loaders: Readonly<Record<string, () => Promise<Experiment>>> = {
  'chord/path-length': async () => (await import('./chord/pathLength.ts')).pathLength,
  'chord/load-balance': async () => (await import('./chord/loadBalance.ts')).loadBalance,
  'chord/failures': async () => (await import('./chord/failures.ts')).failures,
  'chord/churn': async () => (await import('./chord/churn.ts')).churn,
  'chord/keys-moved': async () => (await import('./chord/keysMoved.ts')).keysMoved,
  'overlays/path-length': async () => (await import('./overlays/pathLength.ts')).pathLength,
  'overlays/state': async () => (await import('./overlays/state.ts')).state,
  'overlays/failures': async () => (await import('./overlays/failures.ts')).failures,
  'overlays/join-cost': async () => (await import('./overlays/joinCost.ts')).joinCost,
  'quorum/pbs': async () => (await import('./quorum/pbs.ts')).pbs,
  'quorum/subsets': async () => (await import('./quorum/subsets.ts')).subsets,
  'quorum/availability': async () => (await import('./quorum/availability.ts')).availability,
  'quorum/order-statistics': async () => (await import('./quorum/orderStatistics.ts')).orderStatistics,
  'quorum/fan-out': async () => (await import('./quorum/fanOut.ts')).fanOut,
  'raft/election': async () => (await import('./raft/election.ts')).election,
  'raft/availability': async () => (await import('./raft/availability.ts')).availability,
  'mesos/allocator-scale': async () => (await import('./mesos/allocatorScale.ts')).allocatorScale,
  'mesos/utilization': async () => (await import('./mesos/utilization.ts')).utilization,
  'mesos/delay-scheduling': async () => (await import('./mesos/delayScheduling.ts')).delayScheduling,
  'mesos/grain': async () => (await import('./mesos/grain.ts')).grain,
  'mapreduce/stragglers': async () => (await import('./mapreduce/stragglers.ts')).stragglers,
  'mapreduce/failures': async () => (await import('./mapreduce/failures.ts')).failures,
  'mapreduce/scale-out': async () => (await import('./mapreduce/scaleOut.ts')).scaleOut,
  'mapreduce/combiner': async () => (await import('./mapreduce/combiner.ts')).combiner,
  'mapreduce/locality': async () => (await import('./mapreduce/locality.ts')).locality,
  'hdfs/rereplication': async () => (await import('./hdfs/rereplication.ts')).rereplication,
  'tiers/requests': async () => (await import('./tiers/requests.ts')).requests,
  'threads/orders': async () => (await import('./threads/orders.ts')).orders,
}

export const experimentNames: readonly string[] = Object.keys(loaders)

/** Loads an experiment by name. Returns undefined for an unknown name. */
export async function loadExperiment(name: string): Promise<Experiment | undefined> {
  return Object.hasOwn(loaders, name) ? loaders[name]?.() : undefined
}
