import type { Fact } from '../kernel/fact.ts'
import type { StepEvent } from '../kernel/observer.ts'
import type { Address } from '../kernel/role.ts'
import type { World } from '../kernel/world.ts'
import type { FactNarrator, ProtocolNarration } from '../run/protocol.ts'
import type { StepNote } from './stepNote.ts'

/** The facts that a step reported, and the narration (sentences and pseudocode lines) for these facts. */
export interface StepFactsAndNotes {
  readonly facts: readonly Fact[]
  readonly notes: readonly StepNote[]
}

export const NO_STEP_FACTS_OR_NOTES: StepFactsAndNotes = { facts: [], notes: [] }

/** Collects the facts of one step and narrates them. */
export class StepFactCollector implements StepFactsAndNotes {
  readonly facts: Fact[] = []
  readonly notes: StepNote[] = []
  readonly #narration: FactNarrator | undefined
  readonly #world: World | undefined

  constructor(narration: FactNarrator | undefined, world?: World) {
    this.#world = world
    this.#narration = narration
  }

  add(fact: Fact, self: Address): void {
    this.facts.push(fact)
    this.notes.push(...(this.#narration?.describe(fact, self, this.#world) ?? []))
    const mark = this.#narration?.mark(fact, self)
    if (mark !== undefined) this.notes.push(mark)
  }
}

/**
 * Returns the lab's default narration of a crash, for use if the step has no other. `world` is the system before the
 * crash.
 */
export function createDefaultCrashNote<S, M>(
  narration: ProtocolNarration<S, M> | undefined,
  { kind, node }: StepEvent,
  world: World<S>,
): StepNote | undefined {
  const says = kind === 'crash' ? narration?.explainCrash?.(node as Address, world) : undefined
  return says && { says }
}
