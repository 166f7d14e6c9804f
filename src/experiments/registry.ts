import type { Experiment } from './experiment.ts'

/** The experiments by name. Each is loaded on demand. */
const loaders: Readonly<Record<string, () => Promise<{ default: Experiment }>>> = {
  'chord/path-length': () => import('./chord/pathLength.ts'),
  'chord/load-balance': () => import('./chord/loadBalance.ts'),
  'chord/failures': () => import('./chord/failures.ts'),
  'chord/churn': () => import('./chord/churn.ts'),
  'chord/keys-moved': () => import('./chord/keysMoved.ts'),
  'overlays/path-length': () => import('./overlays/pathLength.ts'),
  'overlays/state': () => import('./overlays/tableSize.ts'),
  'overlays/failures': () => import('./overlays/failures.ts'),
  'overlays/join-cost': () => import('./overlays/joinCost.ts'),
  'quorum/pbs': () => import('./quorum/pbs.ts'),
  'quorum/subsets': () => import('./quorum/overlap.ts'),
  'quorum/availability': () => import('./quorum/availability.ts'),
  'quorum/order-statistics': () => import('./quorum/orderStatistics.ts'),
  'quorum/fan-out': () => import('./quorum/fanOut.ts'),
  'raft/election': () => import('./raft/election.ts'),
  'raft/availability': () => import('./raft/availability.ts'),
  'mesos/allocator-scale': () => import('./mesos/allocatorScale.ts'),
  'mesos/utilization': () => import('./mesos/utilization.ts'),
  'mesos/delay-scheduling': () => import('./mesos/delayScheduling.ts'),
  'mesos/grain': () => import('./mesos/granularity.ts'),
  'mapreduce/stragglers': () => import('./mapreduce/stragglers.ts'),
  'mapreduce/failures': () => import('./mapreduce/failures.ts'),
  'mapreduce/scale-out': () => import('./mapreduce/scaleOut.ts'),
  'mapreduce/combiner': () => import('./mapreduce/combiner.ts'),
  'mapreduce/locality': () => import('./mapreduce/locality.ts'),
  'hdfs/rereplication': () => import('./hdfs/rereplication.ts'),
  'tiers/requests': () => import('./tiers/requests.ts'),
  'threads/orders': () => import('./threads/interleavings.ts'),
}

export const experimentNames: readonly string[] = Object.keys(loaders)

/** Loads an experiment by name. Returns undefined for an unknown name. */
export async function loadExperiment(name: string): Promise<Experiment | undefined> {
  return Object.hasOwn(loaders, name) ? (await loaders[name]?.())?.default : undefined
}
