import type { TiersLoadTestConfig } from '../../../experiments/tiers/crowd.ts'
import { newsOf } from './news.ts'

const TURN_ms = 250

self.addEventListener('message', ({ data }: MessageEvent<readonly TiersLoadTestConfig[]>) => {
  for (const news of newsOf(data, TURN_ms)) self.postMessage(news)
})
