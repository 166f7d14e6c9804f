import { RandomStream } from '../../kernel/random.ts'
import type { EnabledTransitionFinder, TakenTransition } from '../enabledTransitions.ts'
import type { StateSpace } from '../stateSpace.ts'
import type { StateVector, TransitionKind } from '../stateVector.ts'
import type { AmpleSetReducer } from './ampleSets.ts'

/** Random runs start only after this many states, because a smaller search finishes quickly without them. */
const STATES_BEFORE_FIRST_RUN = 1500
const STATES_PER_RUN = 25
const MAX_RUNS = 400
const MAX_CHOICES_PER_RUN = 200

/**
 * Tries random runs during a breadth-first search, to find long counterexamples early. Breadth-first search reaches
 * them only after trying all shorter runs. A random run can find a violation, but never proves that a property holds.
 */
export class RandomRunViolationFinder<S, M, T, C> {
  readonly #space: StateSpace<S, M, T, C>
  readonly #enabled: EnabledTransitionFinder<S, M, T, C>
  readonly #ample: AmpleSetReducer<S, M, T, C> | undefined
  /** The seed is fixed, so that a search always gives the same result. */
  readonly #random = new RandomStream(1, 'choices')
  #runs = 0
  /** The latest run. While the successors of a transition are computed, `attempt` is that transition. */
  path: TakenTransition[] = []
  attempt: Omit<TakenTransition, 'next'> | undefined

  constructor(
    space: StateSpace<S, M, T, C>,
    enabled: EnabledTransitionFinder<S, M, T, C>,
    ample: AmpleSetReducer<S, M, T, C> | undefined,
  ) {
    this.#space = space
    this.#enabled = enabled
    this.#ample = ample
  }

  /** Whether a search that has visited this many states should follow another random run. */
  isDue(states: number): boolean {
    return this.#runs < MAX_RUNS && states >= STATES_BEFORE_FIRST_RUN + this.#runs * STATES_PER_RUN
  }

  /**
   * Follows one run, and returns its path to the first violation.
   *
   * @param findViolation Returns the property that a state violates, or null. `isEnd` says whether the run ends there.
   */
  run(
    findViolation: (row: StateVector, isEnd: boolean) => string | null,
  ): { readonly path: readonly TakenTransition[]; readonly property: string } | undefined {
    this.#runs++
    this.path = []
    const { path } = this
    let row = this.#space.stateCodec.start
    for (let choices = 0; choices < MAX_CHOICES_PER_RUN; choices++) {
      const transition = this.#chooseTransition(row)
      const property = findViolation(row, transition === undefined)
      if (property !== null) return { path, property }
      if (transition === undefined) break
      path.push(transition)
      row = this.#ample?.runChain(transition.next.row, path) ?? transition.next.row
    }
    return undefined
  }

  #chooseTransition(row: StateVector): TakenTransition | undefined {
    const { kinds, targets } = this.#enabled.all(row)
    const untried = [...kinds.keys()]
    while (untried.length > 0) {
      const index = untried.splice(this.#random.below(untried.length), 1)[0] as number
      const [kind, target] = [kinds[index] as TransitionKind, targets[index] as number]
      this.attempt = { row, kind, target }
      const successors = this.#space.successors.after(row, kind, target)
      this.attempt = undefined
      const next = successors[this.#random.below(Math.max(successors.length, 1))]
      if (next !== undefined) return { row, kind, target, next }
    }
    return undefined
  }
}
