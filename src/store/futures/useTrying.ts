import { useEffect, useState } from 'react'
import type { DeliveryOrderOutcome } from '../../engine/explore/futures.ts'
import type { Moment, Tried, TryingReport } from './tryOrders.ts'

/** The progress and results of simulating all delivery orders after a step. */
export interface Trying {
  /** Undefined until the worker has reported which messages are in flight. */
  readonly reordering: Tried | undefined
  readonly results: readonly DeliveryOrderOutcome[]
  readonly state: 'working' | 'done' | 'cancelled' | 'failed'
  /** The error message, if the simulation failed. */
  readonly why?: string
}

const BEGUN: Trying = { reordering: undefined, results: [], state: 'working' }

/** Simulates all delivery orders in a worker. Stops the worker when the component unmounts. */
export function useTrying({ scenario, step }: Moment): Trying & { readonly cancel: () => void } {
  const [trying, setTrying] = useState(BEGUN)
  const isOver = trying.state !== 'working'
  useEffect(() => {
    if (isOver) return
    const worker = new Worker(new URL('./worker.ts', import.meta.url), { type: 'module' })
    worker.addEventListener('message', ({ data }: MessageEvent<TryingReport>) =>
      setTrying((before) => withReport(before, data)),
    )
    worker.addEventListener('error', (event) => {
      event.preventDefault()
      const why = event.message || 'the simulator did not load. Check your connection'
      setTrying((before) => withReport(before, { kind: 'failed', why }))
    })
    worker.postMessage({ scenario, step } satisfies Moment)
    return () => worker.terminate()
  }, [scenario, step, isOver])
  return { ...trying, cancel: () => setTrying({ ...trying, state: 'cancelled' }) }
}

function withReport(before: Trying, report: TryingReport): Trying {
  if (report.kind === 'begun') return { ...before, reordering: report.tried }
  if (report.kind === 'failed') return { ...before, state: 'failed', why: report.why }
  const futures = [...before.results, ...report.futures]
  return { ...before, results: futures, state: futures.length === before.reordering?.total ? 'done' : 'working' }
}
