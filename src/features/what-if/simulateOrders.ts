import type { Scenario } from '../../engine/scenario/scenario.ts'
import { thrownErrorMessage } from '../../engine/text/errorMessage.ts'
import { loadScenarioDependencies } from '../../loading/loadScenarioDependencies.ts'
import { getLoadedProtocol } from '../../narration/registry.ts'
import { DeliveryOrderEnumerator, type DeliveryOrderOutcome, type ReorderableMessage } from './deliveryOrders.ts'

/**
 * A scenario, and the step after which its in-flight messages are reordered. The scenario must include the contents of
 * the files that it refers to.
 */
export interface WhatIfRequest {
  readonly scenario: Scenario
  readonly step: number
}

/** The messages that are reordered after a step, and the resulting number of delivery orders. */
export interface MessagesToReorder {
  readonly messages: readonly ReorderableMessage[]
  /** The number of in-flight messages that keep their original delays. */
  readonly others: number
  /** The number of delivery orders. */
  readonly total: number
}

/** A progress report of the simulation. The first report has `reordering`, and later reports have the new `results`. */
export interface WhatIfProgressReport {
  readonly reordering?: MessagesToReorder
  readonly results?: readonly DeliveryOrderOutcome[]
  readonly error?: string
}

/** Results are batched, because each report re-renders the page. */
const REPORT_INTERVAL_ms = 100

/** Simulates every order in which the in-flight messages can arrive, and reports the results in batches. */
export async function simulateDeliveryOrders(
  { scenario, step }: WhatIfRequest,
  report: (report: WhatIfProgressReport) => void,
): Promise<void> {
  try {
    await loadScenarioDependencies(scenario)
    const simulation = new DeliveryOrderEnumerator(getLoadedProtocol(scenario.lab), scenario, step)
    const { messages, others, total } = simulation
    report({ reordering: { messages, others, total } })
    let found: DeliveryOrderOutcome[] = []
    let lastReport_ms = performance.now()
    for (let result = simulation.next(); result !== undefined; result = simulation.next()) {
      found.push(result)
      if (performance.now() - lastReport_ms < REPORT_INTERVAL_ms) continue
      report({ results: found })
      found = []
      lastReport_ms = performance.now()
    }
    report({ results: found })
  } catch (error) {
    report({ error: thrownErrorMessage(error) })
  }
}
