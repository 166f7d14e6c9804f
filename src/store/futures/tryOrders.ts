import { type Future, Futures, type Traveller } from '../../engine/explore/futures.ts'
import type { Scenario } from '../../engine/scenario/scenario.ts'
import { prepareScenario } from '../../protocols/prepareScenario.ts'
import { protocolOf } from '../../protocols/registry.ts'

/** A step of a run, with the texts of the files that its scenario names. */
export interface Moment {
  readonly scenario: Scenario
  readonly step: number
}

/** What changes places at a moment. */
export interface Tried {
  readonly travellers: readonly Traveller[]
  /** Messages in flight that travel as they do in the run. */
  readonly others: number
  /** The number of orders. */
  readonly total: number
}

export type TryingReport =
  | { readonly kind: 'begun'; readonly tried: Tried }
  | { readonly kind: 'found'; readonly futures: readonly Future[] }
  | { readonly kind: 'failed'; readonly why: string }

/** Between two reports: each draws the page anew. */
const QUIET_ms = 100

/** Tries every order in which the messages in flight may arrive, and reports a few at a time. */
export async function tryOrders({ scenario, step }: Moment, report: (report: TryingReport) => void): Promise<void> {
  try {
    await prepareScenario(scenario)
    const futures = new Futures(protocolOf(scenario.lab), scenario, step)
    const { travellers, others, total } = futures
    report({ kind: 'begun', tried: { travellers, others, total } })
    let found: Future[] = []
    let said_ms = performance.now()
    for (let future = futures.next(); future !== undefined; future = futures.next()) {
      found.push(future)
      if (performance.now() - said_ms < QUIET_ms) continue
      report({ kind: 'found', futures: found })
      found = []
      said_ms = performance.now()
    }
    report({ kind: 'found', futures: found })
  } catch (error) {
    report({ kind: 'failed', why: error instanceof Error ? error.message : String(error) })
  }
}
