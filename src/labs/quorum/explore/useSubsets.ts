import { useEffect, useRef, useState } from 'react'
import type { ExperimentResult } from '../../../experiments/experiment.ts'
import { startExperimentWorker } from '../../../experiments/inWorker.ts'
import type { System } from './figures.ts'

export const DRAWN_PAIRS = 100_000

export type Drawing =
  | { readonly state: 'none' }
  /** `share` is the progress, from 0 to 1. */
  | { readonly state: 'running'; readonly share: number }
  | { readonly state: 'done'; readonly summary: ExperimentResult['summary'] }
  | { readonly state: 'failed'; readonly why: string }

const NONE: Drawing = { state: 'none' }

/** Simulates random quorum pairs in a worker. The result is discarded when the system's parameters change. */
export function useSubsets({ n, w, r, lost }: System): [Drawing, start: () => void] {
  const key = `${n} ${w} ${r} ${lost}`
  const [drawn, setDrawn] = useState({ key, drawing: NONE })
  const end = useRef<() => void>(() => {})
  // biome-ignore lint/correctness/useExhaustiveDependencies: it ends with the system that it was started for.
  useEffect(() => () => end.current(), [key])
  const start = () => {
    end.current()
    const say = (drawing: Drawing) => setDrawn({ key, drawing })
    say({ state: 'running', share: 0 })
    const values = { n, w, r, lost, trials: DRAWN_PAIRS, seed: 1 }
    end.current = startExperimentWorker({ experiment: 'quorum/subsets', points: [values] }, (report) => {
      if (report.kind === 'progress') {
        // Ignore the final progress report, which arrives after the result.
        if (report.share < 1) say({ state: 'running', share: report.share })
      } else if (report.kind === 'result') say({ state: 'done', summary: report.result.summary })
      else if (report.kind === 'failed') say({ state: 'failed', why: report.why })
    })
  }
  return [drawn.key === key ? drawn.drawing : NONE, start]
}
