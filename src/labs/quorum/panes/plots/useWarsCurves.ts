import { useMemo, useState } from 'react'
import { useWorkerTask } from '../../../../ui/hooks/useWorkerTask.ts'
import type { WarsPlotCurves, WarsPlotRequest } from './curves.ts'
import type { warsCurvesWorkerTask } from './worker.ts'

/** Waits briefly, because the user may still be moving a slider. */
const DEBOUNCE_ms = 120

const createWorker = () => new Worker(new URL('./worker.ts', import.meta.url), { type: 'module' })

/** The simulated curves, with the request that produced them. */
export interface WarsPlotResult {
  readonly asked: WarsPlotRequest
  readonly curves: WarsPlotCurves
}

/**
 * Simulates the curves in a worker. Returns the previous result until a new one arrives, and undefined before the first
 * result.
 */
export function useWarsCurves(request: WarsPlotRequest): WarsPlotResult | undefined {
  const [result, setResult] = useState<WarsPlotResult>()
  const key = JSON.stringify(request)
  const asked = useMemo(() => JSON.parse(key) as WarsPlotRequest, [key])
  const onResult = (curves: WarsPlotCurves) => setResult({ asked, curves })
  // If the worker fails, the charts stay empty. The rest of the page does not depend on them.
  useWorkerTask<typeof warsCurvesWorkerTask>(createWorker, asked, { onResult }, DEBOUNCE_ms)
  return result
}
