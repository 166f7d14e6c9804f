import type { EnabledTransitionFinder } from '../enabledTransitions.ts'
import type { StateSpace } from '../stateSpace.ts'
import type { StateVector } from '../stateVector.ts'
import { StateVectorHash } from '../storage/visitedStates.ts'
import { type AmpleSetSearchData, LazyAmpleSetContext } from './ampleSetContext.ts'

/**
 * Hashes the string that `ModelCheckSpec.stateKey` returns for a state, so that equivalent states get the same hash.
 */
export class StateKeyHasher<S, M, T, C> {
  readonly #source: AmpleSetSearchData<S, M, T, C>

  constructor(space: StateSpace<S, M, T, C>, enabled: EnabledTransitionFinder<S, M, T, C>) {
    this.#source = { space, enabled, messages: [], timers: [] }
  }

  /** Returns undefined if the lab has no key for this state. */
  hashOf(row: StateVector): StateVectorHash | undefined {
    const { spec, stateCodec } = this.#source.space
    const hasKeys = spec.stateKey !== undefined || spec.reduction?.stateKey !== undefined
    if (!hasKeys || row.length > stateCodec.messagesAt) return undefined
    const context = new LazyAmpleSetContext(this.#source, row)
    const key = spec.reduction?.stateKey?.(context) ?? spec.stateKey?.(context)
    if (key === undefined) return undefined
    const hash = new StateVectorHash()
    for (let at = 0; at < stateCodec.nodesAt; at++) hash.add(at, row[at] as number)
    for (let i = 0; i < key.length; i++) hash.add(stateCodec.messagesAt + 1 + i, key.charCodeAt(i))
    return hash
  }
}
