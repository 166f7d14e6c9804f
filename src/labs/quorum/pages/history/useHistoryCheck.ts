import { useEffect, useState } from 'react'
import type { HistoryCheckRequest, HistoryTextResult, HistoryWorkerMessage } from './checkUserHistory.ts'

export type HistoryCheckState =
  | HistoryTextResult
  | { readonly kind: 'working'; readonly share: number }
  | { readonly kind: 'cancelled' }
  | { readonly kind: 'failed'; readonly why: string }

const INITIAL_STATE: HistoryCheckState = { kind: 'working', share: 0 }

/** Checks a history in a worker, so that the page stays responsive even for a large history. */
export function useHistoryCheck({ text, initial }: HistoryCheckRequest): {
  readonly checkState: HistoryCheckState
  readonly cancel: () => void
  readonly retry: () => void
} {
  const [checkState, setCheckState] = useState(INITIAL_STATE)
  const [attempt, setAttempt] = useState(1)
  const isWanted = checkState.kind !== 'cancelled'
  // biome-ignore lint/correctness/useExhaustiveDependencies: another attempt is another thread.
  useEffect(() => {
    if (!isWanted) return
    const worker = new Worker(new URL('./worker.ts', import.meta.url), { type: 'module' })
    worker.addEventListener('message', ({ data }: MessageEvent<HistoryWorkerMessage>) => {
      setCheckState(data.kind === 'progress' ? { kind: 'working', share: data.share } : data)
    })
    worker.addEventListener('error', (event) => {
      event.preventDefault()
      setCheckState({
        kind: 'failed',
        why: event.message || 'The checker could not be loaded. Check your network connection',
      })
    })
    worker.postMessage({ text, initial } satisfies HistoryCheckRequest)
    return () => worker.terminate()
  }, [text, initial, attempt, isWanted])
  return {
    checkState,
    cancel: () => setCheckState({ kind: 'cancelled' }),
    retry: () => {
      setCheckState(INITIAL_STATE)
      setAttempt(attempt + 1)
    },
  }
}
