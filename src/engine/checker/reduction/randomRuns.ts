import { RandomStream } from '../../kernel/random.ts'
import type { EnabledTransitionFinder, TakenTransition } from '../enabledTransitions.ts'
import type { StateSpace } from '../stateSpace.ts'
import { encodeTransition, type StateVector, type TransitionKind } from '../stateVector.ts'
import type { AmpleSetReducer } from './ampleSets.ts'

/** Random runs start only after this many states, because a smaller search finishes quickly without them. */
const STATES_BEFORE_FIRST_RUN = 1500
const STATES_PER_RUN = 25
const MAX_RUNS = 400
const MAX_CHOICES_PER_RUN = 200
/**
 * The transitions that deep runs take for each state of the exhaustive search, before and after it has reached its
 * limit. The exhaustive search itself takes about 10 for each state.
 */
const DEEP_TRANSITIONS_PER_STATE = { before: 1, after: 5 } as const

/**
 * Tries random runs during a breadth-first search, to find long counterexamples early. Breadth-first search reaches
 * them only after trying all shorter runs. A fully asynchronous search then goes on with *deep runs*, which delay some
 * events for a long time.
 * A random run can find a violation, but never proves that a property holds.
 */
export class RandomRunViolationFinder<S, M, T, C> {
  readonly #space: StateSpace<S, M, T, C>
  readonly #enabled: EnabledTransitionFinder<S, M, T, C>
  readonly #ample: AmpleSetReducer<S, M, T, C> | undefined
  /** The seed is fixed, so that a search always gives the same result. */
  readonly #random = new RandomStream(1, 'choices')
  #runs = 0
  deepRuns = 0
  #deepTransitions = 0
  #isDeep = false
  /** The priority of each event in the current run, by its encoded transition. */
  readonly #priorities = new Map<number, number>()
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
  isDue(states: number, limit: number): boolean {
    const isAtLimit = states >= limit
    this.#isDeep = (isAtLimit || this.#runs === MAX_RUNS) && this.#space.spec.isFullyAsynchronous === true
    if (this.#isDeep) return this.#deepTransitions < DEEP_TRANSITIONS_PER_STATE[isAtLimit ? 'after' : 'before'] * states
    return this.#runs < MAX_RUNS && states >= STATES_BEFORE_FIRST_RUN + this.#runs * STATES_PER_RUN
  }

  /**
   * Follows one run, and returns its path to the first violation.
   *
   * @param findViolation Returns the property that a state violates, or null. `isEnd` says whether the run ends there.
   */
  run(
    findViolation: (row: StateVector, isEnd: boolean) => string | null,
    maxDepth: number,
  ): { readonly path: readonly TakenTransition[]; readonly property: string } | undefined {
    if (this.#isDeep) this.deepRuns++
    else this.#runs++
    this.#priorities.clear()
    this.path = []
    const { path } = this
    let row = this.#space.stateCodec.start
    for (let choices = 0; choices <= Math.min(MAX_CHOICES_PER_RUN - 1, maxDepth); choices++) {
      if (this.#isDeep) this.#deepTransitions++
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
    if (this.#isDeep) {
      const priorities = kinds.map((kind, i) => this.#priorityOf(encodeTransition(kind, 0, targets[i] as number)))
      untried.sort((a, b) => (priorities[b] as number) - (priorities[a] as number))
    }
    while (untried.length > 0) {
      const index = untried.splice(this.#isDeep ? 0 : this.#random.below(untried.length), 1)[0] as number
      const [kind, target] = [kinds[index] as TransitionKind, targets[index] as number]
      this.attempt = { row, kind, target }
      const successors = this.#space.successors.after(row, kind, target)
      this.attempt = undefined
      const next = successors[this.#random.below(Math.max(successors.length, 1))]
      if (next === undefined) continue
      this.#priorities.delete(encodeTransition(kind, 0, target))
      return { row, kind, target, next }
    }
    return undefined
  }

  /**
   * An event keeps its random priority until it happens, so a message with a low priority arrives very late. Many bugs
   * need such a delay, which a uniform choice at each step makes exponentially unlikely (Yuan, Yang and Gu, 2018).
   */
  #priorityOf(event: number): number {
    const priority = this.#priorities.get(event) ?? this.#random.below(2 ** 30)
    this.#priorities.set(event, priority)
    return priority
  }
}
