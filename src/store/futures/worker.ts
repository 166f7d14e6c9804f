import { type Moment, type TryingReport, tryOrders } from './tryOrders.ts'

/** This worker receives one request and simulates all delivery orders for it. */
self.addEventListener(
  'message',
  ({ data }: MessageEvent<Moment>) => void tryOrders(data, (report: TryingReport) => self.postMessage(report)),
  { once: true },
)
