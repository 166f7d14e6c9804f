import { useMemo, useState } from 'react'
import { useWorkerTask } from '../../../../ui/hooks/useWorkerTask.ts'
import type { LatencyAndFreshnessCurves, StalenessSimulationInput } from './curves.ts'
import type { stalenessSimulationWorkerTask } from './worker.ts'

/** The simulation starts after this delay, because the user may still be moving a slider. */
const DEBOUNCE_ms = 120

const createWorker = () => new Worker(new URL('./worker.ts', import.meta.url), { type: 'module' })

/** The simulated curves, with the request that produced them. */
export interface StalenessSimulationResult {
  readonly asked: StalenessSimulationInput
  readonly curves: LatencyAndFreshnessCurves
}

/**
 * Simulates the curves in a worker. Returns the previous result until a new one arrives, and undefined before the first
 * result.
 */
export function useLatencyAndFreshnessCurves(request: StalenessSimulationInput): StalenessSimulationResult | undefined {
  const [result, setResult] = useState<StalenessSimulationResult>()
  const key = JSON.stringify(request)
  const asked = useMemo(() => JSON.parse(key) as StalenessSimulationInput, [key])
  const onResult = (curves: LatencyAndFreshnessCurves) => setResult({ asked, curves })
  // If the worker fails, the charts stay empty. The rest of the page does not depend on them.
  useWorkerTask<typeof stalenessSimulationWorkerTask>(createWorker, asked, { onResult }, DEBOUNCE_ms)
  return result
}
