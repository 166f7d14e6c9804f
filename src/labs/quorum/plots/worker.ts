import { PLOT_TRIALS, type PlotsAsked, plotCurves } from './curves.ts'

/** The thread of one pair of plots: the first message is what they are drawn from, the answer their curves. */
self.addEventListener(
  'message',
  ({ data }: MessageEvent<PlotsAsked>) => void plotCurves(data, PLOT_TRIALS).then((curves) => self.postMessage(curves)),
  { once: true },
)
