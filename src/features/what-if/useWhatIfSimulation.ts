import { useEffect, useState } from 'react'
import type { DeliveryOrderOutcome } from '../../engine/checker/whatIfOrders.ts'
import type { ReorderingSummary, WhatIfReport, WhatIfRequest } from './simulateOrders.ts'

/** The progress and results of simulating all delivery orders after a step. */
export interface WhatIfSimulation {
  /** Undefined until the worker has reported which messages are in flight. */
  readonly reordering: ReorderingSummary | undefined
  readonly results: readonly DeliveryOrderOutcome[]
  readonly state: 'working' | 'done' | 'cancelled' | 'failed'
  /** The error message, if the simulation failed. */
  readonly why?: string
}

const INITIAL_SIMULATION: WhatIfSimulation = { reordering: undefined, results: [], state: 'working' }

/** Simulates all delivery orders in a worker. Stops the worker when the component unmounts. */
export function useWhatIfSimulation({
  scenario,
  step,
}: WhatIfRequest): WhatIfSimulation & { readonly cancel: () => void } {
  const [simulation, setSimulation] = useState(INITIAL_SIMULATION)
  const isOver = simulation.state !== 'working'
  useEffect(() => {
    if (isOver) return
    const worker = new Worker(new URL('./whatIfWorker.ts', import.meta.url), { type: 'module' })
    worker.addEventListener('message', ({ data }: MessageEvent<WhatIfReport>) =>
      setSimulation((before) => withReport(before, data)),
    )
    worker.addEventListener('error', (event) => {
      event.preventDefault()
      const why = event.message || 'the simulator did not load. Check your connection'
      setSimulation((before) => withReport(before, { kind: 'failed', why }))
    })
    worker.postMessage({ scenario, step } satisfies WhatIfRequest)
    return () => worker.terminate()
  }, [scenario, step, isOver])
  return { ...simulation, cancel: () => setSimulation({ ...simulation, state: 'cancelled' }) }
}

function withReport(before: WhatIfSimulation, report: WhatIfReport): WhatIfSimulation {
  if (report.kind === 'begun') return { ...before, reordering: report.tried }
  if (report.kind === 'failed') return { ...before, state: 'failed', why: report.why }
  const results = [...before.results, ...report.futures]
  return { ...before, results, state: results.length === before.reordering?.total ? 'done' : 'working' }
}
