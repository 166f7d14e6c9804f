import type { Protocol } from '../run/protocol.ts'
import { instructionsOf, type Run } from '../run/run.ts'
import type { Scenario } from '../scenario/scenario.ts'
import { Cells } from './cells.ts'
import { BOUNDS, type Bounds } from './exploring.ts'
import { MemoryBudget } from './memoryBudget.ts'
import { Rows } from './rows.ts'
import { Sameness } from './sameness.ts'
import { Script } from './script.ts'
import { Successors } from './successors.ts'

/** The input of a model check. */
export interface Question<S, M, T, C> {
  readonly protocol: Protocol<S, M, T, C>
  readonly scenario: Scenario
  /**
   * The run, paused at the step where the search starts. The search first lets the nodes finish starting. The caller
   * must not advance the run.
   */
  readonly run: Run<S, M, T, C>
  /** The name of the property to check. By default, all invariants are checked. */
  readonly property?: string
  readonly bounds?: Partial<Bounds>
  /** Whether each action finishes before the next starts, so that only the order of whole operations varies. */
  readonly settles?: boolean
  /** Whether the timers were stopped before the search. If so, liveness properties cannot be decided. */
  readonly areTimersStopped?: boolean
}

/** The states that are reachable from a run, with everything that a search needs to traverse them. */
export interface Space<S, M, T, C> {
  readonly script: Script
  readonly stateCodec: Rows<S, M, T, C>
  readonly successors: Successors<S, M, T, C>
  readonly symmetry: Sameness<S, M, T, C>
}

export function spaceOf<S, M, T, C>(question: Question<S, M, T, C>, memory = new MemoryBudget()): Space<S, M, T, C> {
  const { protocol, scenario, run, property, bounds, settles = false } = question
  const exploring = protocol.modelCheckSpec?.(scenario, property, { ...BOUNDS, ...bounds }) ?? {}
  const { kernel } = run
  // The nodes' startup steps cannot be postponed, so they run before the search.
  while (run.isIntervening) run.step()
  const planned = run.planned.filter((action) => exploring.isOrderingOnly?.(action) !== true)
  const script = new Script(planned, scenario.may ?? [], kernel.addresses, (action) =>
    Array.from(instructionsOf(action, protocol, scenario, kernel), (one) => ('node' in one ? [one.node] : [])).flat(),
  )
  const cells = new Cells(protocol.behavior(scenario), script.addresses, exploring, memory)
  const rows = new Rows(cells, kernel, script, exploring)
  return {
    script,
    stateCodec: rows,
    successors: new Successors(protocol, scenario, exploring, script, rows, settles),
    symmetry: new Sameness(rows, exploring.symmetricNodes ?? []),
  }
}
