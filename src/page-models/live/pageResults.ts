import type { RunResultSnapshot } from '../../engine/run/resultSnapshot.ts'
import type { LiveTopicId } from './liveTopic.ts'
import { createLiveUrlCodec } from './liveUrlState.ts'
import { LIVE_TOPICS } from './startLiveSession.ts'
import { pickLiveMesosTopic } from './topics/mesos.ts'

/** The gauges of a live system never stop changing, so a lecture can check only its settings. */
export function createLivePageResultsCalculator(topic: LiveTopicId): (urlState: string) => Promise<RunResultSnapshot> {
  return async (urlState) =>
    createLiveUrlCodec(topic === 'mesos' ? pickLiveMesosTopic(urlState) : LIVE_TOPICS[topic]).read(urlState)
}
