import { useEffect, useEffectEvent, useState } from 'react'
import { thrownErrorMessage } from '../../../engine/text/errorMessage.ts'
import { analyzeLectureStop, type LectureStopAnalysis } from './analyzeLectureStop.ts'
import type { DraftLectureStop } from './model/lectureDraft.ts'

/** Both fields are undefined while the stop is running. */
export interface LectureStopAnalysisState {
  readonly analysis?: LectureStopAnalysis
  readonly error?: string
}

/** Analyzes the selected stop. Editing its text or reordering its key steps does not run the stop again. */
export function useLectureStopAnalysis(stop: DraftLectureStop | undefined): LectureStopAnalysisState {
  const key = stop && JSON.stringify([stop.id, ...stop.beats.map(({ at }) => at).sort()])
  const [state, setState] = useState<LectureStopAnalysisState & { readonly key?: string }>({})
  const analyze = useEffectEvent((signal: AbortSignal) => stop && analyzeLectureStop(stop, signal))
  useEffect(() => {
    if (key === undefined) return
    const controller = new AbortController()
    const { signal } = controller
    analyze(signal)?.then(
      (analysis) => signal.aborted || setState({ key, analysis }),
      (error: unknown) => signal.aborted || setState({ key, error: thrownErrorMessage(error) }),
    )
    return () => controller.abort()
  }, [key])
  // The result must not contain `key`. Spread into props, it would remount the form, which loses the focus.
  const { key: analyzedKey, ...result } = state
  return analyzedKey === key ? result : {}
}
