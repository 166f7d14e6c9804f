import { useEffect, useState } from 'react'
import type { WarsPlotCurves, WarsPlotRequest } from './curves.ts'

/** Waits briefly, because the user may still be moving a slider. */
const DEBOUNCE_ms = 120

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
  useEffect(() => {
    const wanted = JSON.parse(key) as WarsPlotRequest
    let worker: Worker | undefined
    const end = () => worker?.terminate()
    const timer = setTimeout(() => {
      worker = new Worker(new URL('./worker.ts', import.meta.url), { type: 'module' })
      worker.addEventListener('message', ({ data }: MessageEvent<WarsPlotCurves>) => {
        end()
        setResult({ asked: wanted, curves: data })
      })
      // If the worker fails, the charts stay empty. The rest of the page does not depend on them.
      worker.addEventListener('error', (event) => {
        event.preventDefault()
        end()
      })
      worker.postMessage(wanted)
    }, DEBOUNCE_ms)
    return () => {
      clearTimeout(timer)
      end()
    }
  }, [key])
  return result
}
