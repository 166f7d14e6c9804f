import { checkUserHistory, type HistoryCheckRequest, type HistoryWorkerMessage } from './checkUserHistory.ts'

/** The worker that checks one history. The first message contains the history's text. */
self.addEventListener(
  'message',
  ({ data }: MessageEvent<HistoryCheckRequest>) => {
    const report = (message: HistoryWorkerMessage) => self.postMessage(message)
    report(checkUserHistory(data, (share) => report({ kind: 'progress', share })))
  },
  { once: true },
)
