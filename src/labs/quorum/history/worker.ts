import { type HistoryText, type JudgingReport, judgeText } from './judgeText.ts'

/** The worker that checks one history. The first message contains the history's text. */
self.addEventListener(
  'message',
  ({ data }: MessageEvent<HistoryText>) => {
    const report = (words: JudgingReport) => self.postMessage(words)
    report(judgeText(data, (share) => report({ kind: 'progress', share })))
  },
  { once: true },
)
