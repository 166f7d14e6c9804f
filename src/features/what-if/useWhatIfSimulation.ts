import { useMemo, useState } from 'react'
import type { Scenario } from '../../engine/scenario/scenario.ts'
import { adviseOnBlockedCode } from '../../store/worker/adviseOnBlockedCode.ts'
import { useWorkerTask } from '../../ui/hooks/useWorkerTask.ts'
import type { DeliveryOrderOutcome } from './deliveryOrders.ts'
import type { simulateDeliveryOrders, WhatIfProgressReport } from './simulateOrders.ts'

/** The progress and results of simulating all delivery orders after a step. */
interface SimulationState extends WhatIfProgressReport {
  readonly results: readonly DeliveryOrderOutcome[]
  readonly state: 'working' | 'done' | 'cancelled' | 'failed'
}

export type WhatIfSimulationHandle = SimulationState & { readonly cancel: () => void }

const INITIAL_SIMULATION: SimulationState = { results: [], state: 'working' }

const createWorker = () => new Worker(new URL('./whatIfWorker.ts', import.meta.url), { type: 'module' })

/** Simulates all delivery orders in a worker. Stops the worker when the component unmounts. */
export function useWhatIfSimulation(scenario: Scenario, step: number): WhatIfSimulationHandle {
  const [simulation, setSimulation] = useState(INITIAL_SIMULATION)
  const request = useMemo(() => ({ scenario, step }), [scenario, step])
  const addReport = (report: WhatIfProgressReport) => setSimulation((before) => withReport(before, report))
  useWorkerTask<typeof simulateDeliveryOrders>(createWorker, simulation.state === 'working' ? request : undefined, {
    onProgress: addReport,
    onError: (message) => addReport({ error: message || `the simulator did not load. ${adviseOnBlockedCode()}` }),
  })
  return { ...simulation, cancel: () => setSimulation({ ...simulation, state: 'cancelled' }) }
}

function withReport(before: SimulationState, report: WhatIfProgressReport): SimulationState {
  if (report.results === undefined) return { ...before, ...report, ...('error' in report && { state: 'failed' }) }
  const results = [...before.results, ...report.results]
  return { ...before, results, state: results.length === before.reordering?.total ? 'done' : 'working' }
}
