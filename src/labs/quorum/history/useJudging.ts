import { useEffect, useState } from 'react'
import type { HistoryText, JudgedText, JudgingReport } from './judgeText.ts'

export type Judging =
  | JudgedText
  | { readonly kind: 'working'; readonly share: number }
  | { readonly kind: 'cancelled' }
  | { readonly kind: 'failed'; readonly why: string }

const BEGUN: Judging = { kind: 'working', share: 0 }

/** Checks a history in a worker, so that the page stays responsive even for a large history. */
export function useJudging({ text, initial }: HistoryText): {
  readonly checkState: Judging
  readonly cancel: () => void
  readonly retry: () => void
} {
  const [judging, setJudging] = useState(BEGUN)
  const [attempt, setAttempt] = useState(1)
  const isWanted = judging.kind !== 'cancelled'
  // biome-ignore lint/correctness/useExhaustiveDependencies: another attempt is another thread.
  useEffect(() => {
    if (!isWanted) return
    const worker = new Worker(new URL('./worker.ts', import.meta.url), { type: 'module' })
    worker.addEventListener('message', ({ data }: MessageEvent<JudgingReport>) => {
      setJudging(data.kind === 'progress' ? { kind: 'working', share: data.share } : data)
    })
    worker.addEventListener('error', (event) => {
      event.preventDefault()
      setJudging({
        kind: 'failed',
        why: event.message || 'The checker could not be loaded. Check your network connection',
      })
    })
    worker.postMessage({ text, initial } satisfies HistoryText)
    return () => worker.terminate()
  }, [text, initial, attempt, isWanted])
  return {
    checkState: judging,
    cancel: () => setJudging({ kind: 'cancelled' }),
    retry: () => {
      setJudging(BEGUN)
      setAttempt(attempt + 1)
    },
  }
}
