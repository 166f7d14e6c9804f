import { LiveSession } from './LiveSession.ts'
import type { LiveSystem } from './LiveSystem.ts'
import type { LiveSettings, LiveTopic, LiveTopicId } from './liveTopic.ts'
import type { LiveUrlState } from './liveUrlState.ts'
import { liveChordTopic } from './topics/chord.ts'
import { liveHdfsTopic } from './topics/hdfs.ts'
import { liveMapReduceTopic } from './topics/mapReduce.ts'
import { liveMesosLargeTaskTopic, liveMesosTopic } from './topics/mesos.ts'
import { liveQuorumTopic } from './topics/quorum.ts'

export const LIVE_TOPICS: Readonly<Record<LiveTopicId, LiveTopic>> = {
  quorum: liveQuorumTopic,
  chord: liveChordTopic,
  mesos: liveMesosTopic,
  'mesos-large': liveMesosLargeTaskTopic,
  mapreduce: liveMapReduceTopic,
  hdfs: liveHdfsTopic,
}

type LiveSystemClass = new (settings: LiveSettings, seed: number) => LiveSystem

/** Each system is loaded on demand, because it includes its protocol. */
const SYSTEM_LOADERS: Readonly<Record<LiveTopicId, () => Promise<LiveSystemClass>>> = {
  quorum: async () => (await import('./systems/LiveQuorum.ts')).LiveQuorum,
  chord: async () => (await import('./systems/LiveChord.ts')).LiveChord,
  mesos: async () => (await import('./systems/LiveMesos.ts')).LiveMesos,
  'mesos-large': () => SYSTEM_LOADERS.mesos(),
  mapreduce: async () => (await import('./systems/LiveMapReduce.ts')).LiveMapReduce,
  hdfs: async () => (await import('./systems/LiveHdfs.ts')).LiveHdfs,
}

export async function startLiveSession(id: LiveTopicId, state: LiveUrlState): Promise<LiveSession> {
  const System = await SYSTEM_LOADERS[id]()
  return new LiveSession(LIVE_TOPICS[id], new System(state, state.seed))
}
