import { PLOT_TRIALS, type PlotsAsked, plotCurves } from './curves.ts'

/** The worker for one pair of charts. It receives one request and replies with the curves. */
self.addEventListener(
  'message',
  ({ data }: MessageEvent<PlotsAsked>) => void plotCurves(data, PLOT_TRIALS).then((curves) => self.postMessage(curves)),
  { once: true },
)
