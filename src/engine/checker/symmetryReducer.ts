import type { Address } from '../kernel/role.ts'
import { addressPermutations, NodePermutation } from './nodePermutation.ts'
import { BUDGET_SLOT, HISTORY_SLOT, PARTITION_SLOT, type StateVector } from './stateVector.ts'
import type { StateVectorCodec } from './stateVectorCodec.ts'
import { StateVectorHash } from './visitedStates.ts'

/**
 * Symmetry reduction: hashes a state so that states that differ only by a permutation of interchangeable nodes get the
 * same hash.
 */
export class SymmetryReducer<S, M, T, C> {
  readonly #stateCodec: StateVectorCodec<S, M, T, C>
  readonly #permutations: readonly NodePermutation<S, M, T, C>[]

  /** @param symmetricNodes The interchangeable nodes. */
  constructor(stateCodec: StateVectorCodec<S, M, T, C>, symmetricNodes: readonly Address[]) {
    this.#stateCodec = stateCodec
    this.#permutations = addressPermutations(symmetricNodes).map(
      (names) => new NodePermutation(names, stateCodec.nodeTransitions, stateCodec.histories),
    )
  }

  /** Returns the smallest hash over all permutations of the state. */
  hashOf(vector: StateVector): StateVectorHash {
    const { partitions, nodesAt, messagesAt } = this.#stateCodec
    // A network partition names specific nodes, so the nodes are not interchangeable while it lasts.
    if (this.#permutations.length <= 1 || partitions.get(vector[PARTITION_SLOT] as number) !== undefined) {
      const hash = new StateVectorHash()
      for (let at = 0; at < vector.length; at++) hash.add(Math.min(at, messagesAt), vector[at] as number)
      return hash
    }
    let smallest: StateVectorHash | undefined
    for (const permutation of this.#permutations) {
      const hash = new StateVectorHash()
      hash.add(HISTORY_SLOT, permutation.history(vector[HISTORY_SLOT] as number))
      for (let at = BUDGET_SLOT; at < nodesAt; at++) hash.add(at, vector[at] as number)
      for (let at = nodesAt; at < messagesAt; at++)
        hash.add(nodesAt + (permutation.nodeIndices[at - nodesAt] as number), permutation.cell(vector[at] as number))
      for (let at = messagesAt; at < vector.length; at++) hash.add(messagesAt, permutation.input(vector[at] as number))
      if (smallest === undefined || hash.isLess(smallest)) smallest = hash
    }
    return smallest as StateVectorHash
  }
}
