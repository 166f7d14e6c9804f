import { useMemo, useState } from 'react'
import { adviseOnBlockedCode } from '../../../../store/worker/adviseOnBlockedCode.ts'
import { useWorkerTask } from '../../../../ui/hooks/useWorkerTask.ts'
import type { checkUserHistory, LinearizabilityCheckInput, LinearizabilityCheckResult } from './checkUserHistory.ts'

type HistoryCheckState =
  | LinearizabilityCheckResult
  | { readonly kind: 'working'; readonly share: number }
  | { readonly kind: 'cancelled' }
  | { readonly kind: 'failed'; readonly why: string }

const INITIAL_STATE: HistoryCheckState = { kind: 'working', share: 0 }
const describeLoadError = () => `The checker could not be loaded. ${adviseOnBlockedCode()}`

const createWorker = () => new Worker(new URL('./worker.ts', import.meta.url), { type: 'module' })

/** Checks a history in a worker, so that the page stays responsive even for a large history. */
export function useLinearizabilityCheck({ text, initial }: LinearizabilityCheckInput) {
  const [checkState, setCheckState] = useState(INITIAL_STATE)
  const request = useMemo(() => ({ text, initial }), [text, initial])
  // Passing undefined instead of the request cancels the worker. Passing the request again starts a new worker.
  useWorkerTask<typeof checkUserHistory>(createWorker, checkState.kind === 'cancelled' ? undefined : request, {
    onProgress: (share) => setCheckState({ kind: 'working', share }),
    onResult: setCheckState,
    onError: (message) => setCheckState({ kind: 'failed', why: message || describeLoadError() }),
  })
  return {
    checkState,
    cancel: () => setCheckState({ kind: 'cancelled' }),
    retry: () => setCheckState(INITIAL_STATE),
  }
}
