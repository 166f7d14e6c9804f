import { createLiveUrlCodec } from '../../src/page-models/live/liveUrlState.ts'
import { LIVE_TOPICS, startLiveSession } from '../../src/page-models/live/startLiveSession.ts'

export const LIVE_PAGES = {
  quorum: '#/quorum/live',
  chord: '#/chord/live',
  mesos: '#/mesos/live',
  'mesos-large': '#/mesos/live/large=1',
  mapreduce: '#/mapreduce/live',
  hdfs: '#/mapreduce/hdfs-live',
}

/** Starts a live system as its page does for this part of a URL. */
export const startLive = (id, urlState = '') => startLiveSession(id, createLiveUrlCodec(LIVE_TOPICS[id]).read(urlState))

export function changeLiveSettings(session, changes) {
  session.changeSettings({ ...session.snapshot().settings, ...changes })
}

/** Returns a snapshot for each of the next points in the charts. */
export function watchLive(id, session, count) {
  return Array.from({ length: count }, () => {
    session.advance(LIVE_TOPICS[id].sample_s)
    return session.snapshot()
  })
}
