import type { EnabledTransitionFinder, TakenTransition, TransitionList } from '../enabledTransitions.ts'
import type { StateSpace } from '../stateSpace.ts'
import { isSameVector, type StateVector, type TransitionKind } from '../stateVector.ts'
import type { VerdictCache } from '../verdictCache.ts'
import { type AmpleSetSearchData, LazyAmpleSetContext } from './ampleSetContext.ts'

/** `runChain` stops after this many transitions, so that the search can pause and check its limits. */
const MAX_CHAIN_LENGTH = 256

/** Partial-order reduction with the ample sets that a lab chooses (Peled, 1993). */
export class AmpleSetReducer<S, M, T, C> {
  readonly #source: AmpleSetSearchData<S, M, T, C>
  readonly #verdicts: VerdictCache<S, M, T, C>

  constructor(
    space: StateSpace<S, M, T, C>,
    enabled: EnabledTransitionFinder<S, M, T, C>,
    verdicts: VerdictCache<S, M, T, C>,
  ) {
    this.#source = { space, enabled, messages: [], timers: [] }
    this.#verdicts = verdicts
  }

  /** Returns the transitions of the state's ample set, or undefined if all enabled transitions must be tried. */
  select(row: StateVector): TransitionList | undefined {
    const { space, enabled } = this.#source
    // A message that must arrive immediately postpones all other transitions, so it is treated as an ample set.
    const immediate = enabled.immediateMessage(row)
    if (immediate !== undefined) return { kinds: ['deliver'], targets: [immediate] }
    const events = space.spec.reduction?.ampleSet?.(new LazyAmpleSetContext(this.#source, row))
    if (events === undefined || events.length === 0) return undefined
    const kinds: TransitionKind[] = []
    const targets: number[] = []
    const add = (kind: TransitionKind, target: number) => {
      kinds.push(kind)
      targets.push(target)
    }
    for (const event of events) {
      if (targets.includes(event.id)) continue
      add('message' in event ? 'deliver' : 'fire', event.id)
      if (!('message' in event)) continue
      // A delivered message can no longer be lost or duplicated. These transitions depend on the delivery, so the ample
      // set must include them.
      if (enabled.budgetLeft(row, 'losses') > 0) add('drop', event.id)
      if (enabled.budgetLeft(row, 'duplicates') > 0) add('duplicate', event.id)
    }
    return { kinds, targets }
  }

  /** Returns all enabled transitions, except failure detectors that the lab knows to have no effect. */
  allWithEffect(row: StateVector): TransitionList {
    const { space, enabled } = this.#source
    const all = enabled.all(row)
    const at = all.kinds.indexOf('watch')
    if (at < 0 || !space.spec.reduction?.areFailureDetectorsIdle?.(new LazyAmpleSetContext(this.#source, row)))
      return all
    return { kinds: all.kinds.toSpliced(at, 1), targets: all.targets.toSpliced(at, 1) }
  }

  /**
   * Follows transitions for as long as the search has no choice, and returns the last state. The states in between
   * are neither stored nor checked. This is safe, because the chain ends before any transition that changes whether the
   * property holds.
   *
   * @param path Receives the transitions of the chain.
   */
  runChain(start: StateVector, path?: TakenTransition[]): StateVector {
    const { space, enabled } = this.#source
    let row = start
    let checkpoint = start
    for (let length = 1; length <= MAX_CHAIN_LENGTH; length++) {
      const ample = this.select(row)
      if (ample?.kinds.length !== 1) break
      const kind = ample.kinds[0] as TransitionKind
      const target = ample.targets[0] as number
      const successors = space.successors.after(row, kind, target)
      const next = successors[0]
      if (next === undefined || successors.length > 1 || isSameVector(next.row, row)) break
      // Events of an ample set normally cannot change whether the property holds, but an immediate message can.
      const mayBeVisible = space.spec.reduction?.hasVisibleAmpleEvents || enabled.immediateMessage(row) !== undefined
      if (mayBeVisible && this.#verdicts.findFalse(row) !== this.#verdicts.findFalse(next.row)) break
      path?.push({ row, kind, target, next })
      row = next.row
      // Brent's cycle detection: save the state after 1, 2, 4, 8, … transitions, and stop if that state appears again.
      if (isSameVector(row, checkpoint)) break
      if ((length & (length - 1)) === 0) checkpoint = row
    }
    return row
  }
}
