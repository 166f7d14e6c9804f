import { simulateDeliveryOrders, type WhatIfReport, type WhatIfRequest } from './simulateOrders.ts'

/** This worker receives one request and simulates all delivery orders for it. */
self.addEventListener(
  'message',
  ({ data }: MessageEvent<WhatIfRequest>) =>
    void simulateDeliveryOrders(data, (report: WhatIfReport) => self.postMessage(report)),
  { once: true },
)
