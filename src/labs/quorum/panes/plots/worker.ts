import { simulateWarsCurves, WARS_PLOT_TRIALS, type WarsPlotRequest } from './curves.ts'

/** The worker for one pair of charts. It receives one request and replies with the curves. */
self.addEventListener(
  'message',
  ({ data }: MessageEvent<WarsPlotRequest>) =>
    void simulateWarsCurves(data, WARS_PLOT_TRIALS).then((curves) => self.postMessage(curves)),
  { once: true },
)
