import { useEffect, useState } from 'react'
import type { PlotCurves, PlotsAsked } from './curves.ts'

/** Waits briefly, because the user may still be moving a slider. */
const PAUSE_ms = 120

/** The simulated curves, with the request that produced them. */
export interface Drawn {
  readonly asked: PlotsAsked
  readonly curves: PlotCurves
}

/**
 * Simulates the curves in a worker. Returns the previous result until a new one arrives, and undefined before the first
 * result.
 */
export function useCurves(asked: PlotsAsked): Drawn | undefined {
  const [drawn, setDrawn] = useState<Drawn>()
  const key = JSON.stringify(asked)
  useEffect(() => {
    const wanted = JSON.parse(key) as PlotsAsked
    let worker: Worker | undefined
    const end = () => worker?.terminate()
    const timer = setTimeout(() => {
      worker = new Worker(new URL('./worker.ts', import.meta.url), { type: 'module' })
      worker.addEventListener('message', ({ data }: MessageEvent<PlotCurves>) => {
        end()
        setDrawn({ asked: wanted, curves: data })
      })
      // If the worker fails, the charts stay empty. The rest of the page does not depend on them.
      worker.addEventListener('error', (event) => {
        event.preventDefault()
        end()
      })
      worker.postMessage(wanted)
    }, PAUSE_ms)
    return () => {
      clearTimeout(timer)
      end()
    }
  }, [key])
  return drawn
}
