import type { SystemDefinition } from './system.ts'

/** The system of each core topic, by the topic's ID. */
export const SYSTEM_LOADERS: Readonly<Record<string, () => Promise<SystemDefinition>>> = {
  chord: async () => (await import('./chord/ringSystem.ts')).ringSystem,
  mesos: async () => (await import('./mesos/clusterSystem.ts')).clusterSystem,
  hdfs: async () => (await import('./hdfs/hdfsSystem.ts')).hdfsSystem,
  quorum: async () => (await import('./quorum/quorumSystem.ts')).quorumSystem,
  mapreduce: async () => (await import('./mapreduce/jobSystem.ts')).jobSystem,
}
