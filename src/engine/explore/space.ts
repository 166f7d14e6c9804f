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

/** What is explored. */
export interface Question<S, M, T, C> {
  readonly protocol: Protocol<S, M, T, C>
  readonly scenario: Scenario
  /** The run at the step from which on everything may come differently, once the nodes have started. It must not go on. */
  readonly run: Run<S, M, T, C>
  /** The name of a property; without it, all that must hold always. */
  readonly property?: string
  readonly bounds?: Partial<Bounds>
  /** Each action settles before the next thing happens: only the order of whole operations is tried. */
  readonly settles?: boolean
  /** Then what holds eventually cannot be judged. */
  readonly areTimersStopped?: boolean
}

/** The states that can come of a run, for whoever walks through them. */
export interface Space<S, M, T, C> {
  readonly script: Script
  readonly rows: Rows<S, M, T, C>
  readonly successors: Successors<S, M, T, C>
  readonly sameness: Sameness<S, M, T, C>
}

export function spaceOf<S, M, T, C>(question: Question<S, M, T, C>, memory = new MemoryBudget()): Space<S, M, T, C> {
  const { protocol, scenario, run, property, bounds, settles = false } = question
  const exploring = protocol.exploring?.(scenario, property, { ...BOUNDS, ...bounds }) ?? {}
  const { kernel } = run
  // What nodes do by themselves at the start is no action that may wait.
  while (run.isIntervening) run.step()
  const planned = run.planned.filter((action) => exploring.onlyOrders?.(action) !== true)
  const script = new Script(planned, scenario.may ?? [], kernel.addresses, (action) =>
    Array.from(instructionsOf(action, protocol, scenario, kernel), (one) => ('node' in one ? [one.node] : [])).flat(),
  )
  const cells = new Cells(protocol.behaviour(scenario), script.addresses, exploring, memory)
  const rows = new Rows(cells, kernel, script, exploring)
  return {
    script,
    rows,
    successors: new Successors(protocol, scenario, exploring, script, rows, settles),
    sameness: new Sameness(rows, exploring.alike ?? []),
  }
}
