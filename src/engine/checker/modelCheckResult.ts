import type { Address } from '../kernel/role.ts'
import type { ScenarioAction } from '../scenario/scenario.ts'
import type { UndecidedLivenessReason } from './modelCheckSpec.ts'

/** One transition of a model checker trace, in decoded form. */
export type ModelCheckTransition<M, T> =
  | { readonly do: 'deliver' | 'drop' | 'duplicate'; readonly from: Address; readonly to: Address; readonly message: M }
  | { readonly do: 'fire'; readonly node: Address; readonly timer: T }
  | { readonly do: 'act'; readonly action: ScenarioAction }
  | { readonly do: 'start' }

/**
 * Why a search ended without a verdict. `states`, `depth` and `memory` name the limit that it reached. `settling` means
 * that an operation never finished. `timers` means that deciding a liveness property needs more timer events than the
 * search allows. `choices` means that a handler has too many combinations of random choices. `unchecked` means
 * that the search reached no state in which it could check an `eventually` property.
 */
export type ModelCheckLimitKind =
  'choices' | 'states' | 'depth' | 'memory' | 'settling' | 'timers' | 'unchecked' | UndecidedLivenessReason

/** The result of a search so far. */
export interface ModelCheckResult {
  /**
   * `holds`: the search finished, and no run within the bounds on faults and timeouts violates the property.
   * `bounded`: the search stopped at a `limit`. `unfinished`: it was paused.
   */
  readonly outcome: 'violated' | 'holds' | 'bounded' | 'unfinished'
  readonly states: number
  /**
   * The number of transitions in the counterexample. Without a counterexample, it is the length of the longest path
   * searched, where a series of transitions that left the search no choice counts as one transition.
   */
  readonly depth: number
  /** The name of the violated property, or else of the property that was requested. */
  readonly property?: string
  /**
   * Set if the search finished, but some runs were cut short. These runs still had work to do, and needed more periodic
   * timer events than the search allows.
   */
  readonly waitsForTimers?: true
  /**
   * Set if a fully asynchronous search finished, but some run still had a pending timer that could not fire, because
   * the run had reached the limit on timeouts.
   */
  readonly reachedTimeoutLimit?: true
  readonly limit?: ModelCheckLimitKind
  /** For the limit `unchecked`: the names of the properties without a verdict, and a clause that says why. */
  readonly undecided?: { readonly properties: readonly string[]; readonly reason: string }
  /** A liveness property is false in some state, but the search has found no state in which it stays false. */
  readonly temporarilyFalse?: true
  /** Set if the search for a shortest counterexample was too large, so a shorter counterexample may exist. */
  readonly mayNotBeShortest?: true
  /** Set if a random run found the violation, and not the exhaustive search. */
  readonly foundByRandomRun?: true
  /** If the exhaustive search has reached its state limit, the number of deep random runs, which found nothing either. */
  readonly randomRuns?: number
  /** The reasons why the outcome may prove less than it seems to, such as a state that never changes. */
  readonly warnings?: readonly string[]
}

/** A sequence of transitions that starts at the initial state of a search. */
export interface ModelCheckTrace<M, T> {
  readonly transitions: readonly ModelCheckTransition<M, T>[]
  /** The outcomes of the handlers' random choices (`ctx.choose`), in call order. */
  readonly choices: readonly number[]
  /** The addresses of all nodes in the search. Operation ids are derived from the indices in this list. */
  readonly addresses: readonly Address[]
}
