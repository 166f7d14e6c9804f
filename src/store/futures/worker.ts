import { type Moment, type TryingReport, tryOrders } from './tryOrders.ts'

/** The thread that tries the orders of one moment: the first message is the moment. */
self.addEventListener(
  'message',
  ({ data }: MessageEvent<Moment>) => void tryOrders(data, (report: TryingReport) => self.postMessage(report)),
  { once: true },
)
