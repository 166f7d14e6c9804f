import { useEffect, useRef, useState } from 'react'
import type { ExperimentResult } from '../../../../experiments/experiment.ts'
import { startExperimentWorker } from '../../../startExperimentWorker.ts'
import type { QuorumSystemParameters } from './metrics.ts'

export const SIMULATED_QUORUM_PAIRS = 100_000

export type StalenessSimulationState =
  | { readonly state: 'none' }
  /** `share` is the progress, from 0 to 1. */
  | { readonly state: 'running'; readonly share: number }
  | { readonly state: 'done'; readonly summary: ExperimentResult['summary'] }
  | { readonly state: 'failed'; readonly why: string }

const NONE: StalenessSimulationState = { state: 'none' }

/** Simulates random quorum pairs in a worker. The result is discarded when the system's parameters change. */
export function useStalenessSimulation({
  n,
  w,
  r,
  lost,
}: QuorumSystemParameters): [StalenessSimulationState, start: () => void] {
  const key = `${n} ${w} ${r} ${lost}`
  const [latest, setLatest] = useState({ key, status: NONE })
  const cancel = useRef<() => void>(() => {})
  // biome-ignore lint/correctness/useExhaustiveDependencies: it ends with the system that it was started for.
  useEffect(() => () => cancel.current(), [key])
  const start = () => {
    cancel.current()
    const setStatus = (status: StalenessSimulationState) => setLatest({ key, status })
    setStatus({ state: 'running', share: 0 })
    const values = { n, w, r, lost, trials: SIMULATED_QUORUM_PAIRS, seed: 1 }
    cancel.current = startExperimentWorker({ experiment: 'quorum/subsets', points: [values] }, (report) => {
      if (report.kind === 'progress') {
        // Ignore the final progress report, which arrives after the result.
        if (report.share < 1) setStatus({ state: 'running', share: report.share })
      } else if (report.kind === 'result') setStatus({ state: 'done', summary: report.result.summary })
      else if (report.kind === 'failed') setStatus({ state: 'failed', why: report.why })
    })
  }
  return [latest.key === key ? latest.status : NONE, start]
}
