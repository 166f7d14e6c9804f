import type { SymmetryClasses } from './modelCheckSpec.ts'
import { addressPermutations, NodePermutation } from './nodePermutation.ts'
import { FAULT_COUNTS_SLOT, HISTORY_SLOT, PARTITION_SLOT, type StateVector } from './stateVector.ts'
import type { StateVectorCodec } from './stateVectorCodec.ts'
import { mixBits } from './storage/plainData.ts'
import { StateVectorHash } from './storage/visitedStates.ts'

const MAX_RANK = 2 ** 31 - 1

/**
 * Symmetry reduction: hashes a state so that states that differ only by a permutation of interchangeable nodes get the
 * same hash.
 */
export class SymmetryReducer<S, M, T, C> {
  readonly #stateCodec: StateVectorCodec<S, M, T, C>
  readonly #permutations: readonly NodePermutation<S, M, T, C>[]
  /** A pseudo-random multiplier for each node, so that swapping two nodes' states changes the result of `#rankOf`. */
  readonly #nodeWeights: Int32Array
  /** For each permutation, the rank (a cheap hash) of the permuted state. The array is reused for every state. */
  readonly #ranks: Int32Array
  /** The permutations that preserve a network partition, by the partition's id. */
  readonly #byPartition: (readonly NodePermutation<S, M, T, C>[])[] = []

  /** @param classes The classes of interchangeable nodes. */
  constructor(stateCodec: StateVectorCodec<S, M, T, C>, classes: SymmetryClasses) {
    this.#stateCodec = stateCodec
    this.#permutations = addressPermutations(classes).map(
      (names) => new NodePermutation(names, stateCodec.nodeTransitions, stateCodec.histories),
    )
    this.#nodeWeights = Int32Array.from(stateCodec.nodeTransitions.addresses, (_, index) => mixBits(index + 1))
    this.#ranks = new Int32Array(this.#permutations.length)
  }

  /** Returns the same hash for all permutations of a state. */
  hashOf(vector: StateVector): StateVectorHash {
    const { messagesAt } = this.#stateCodec
    const permutations = this.#permutationsDuring(vector[PARTITION_SLOT] as number)
    if (permutations.length > 1) return this.#smallestHash(vector, permutations)
    const hash = new StateVectorHash()
    const unorderedFrom = this.#stateCodec.isFifo ? vector.length : messagesAt
    for (let at = 0; at < vector.length; at++) hash.add(Math.min(at, unorderedFrom), vector[at] as number)
    return hash
  }

  /**
   * Returns the same hash for all symmetric states, without fully hashing every permutation. Each permuted state first
   * gets a rank, which is a cheap hash of its nodes and history. Only those with the lowest rank are fully hashed.
   * Symmetric states have the same set of permuted states, so they select the same ones.
   */
  #smallestHash(vector: StateVector, permutations: readonly NodePermutation<S, M, T, C>[]): StateVectorHash {
    const ranks = this.#ranks
    let lowestRank = MAX_RANK
    for (let i = 0; i < permutations.length; i++) {
      const rank = this.#rankOf(vector, permutations[i] as NodePermutation<S, M, T, C>)
      ranks[i] = rank
      if (rank < lowestRank) lowestRank = rank
    }
    let smallest: StateVectorHash | undefined
    for (let i = 0; i < permutations.length; i++) {
      if (ranks[i] !== lowestRank) continue
      const hash = this.#hashPermuted(vector, permutations[i] as NodePermutation<S, M, T, C>)
      if (smallest === undefined || hash.isLess(smallest)) smallest = hash
    }
    return smallest as StateVectorHash
  }

  #rankOf(vector: StateVector, permutation: NodePermutation<S, M, T, C>): number {
    const { nodesAt, messagesAt } = this.#stateCodec
    let rank = permutation.history(vector[HISTORY_SLOT] as number)
    for (let at = nodesAt; at < messagesAt; at++) {
      const weight = this.#nodeWeights[permutation.nodeIndices[at - nodesAt] as number] as number
      rank = (rank + Math.imul(weight, permutation.cell(vector[at] as number))) | 0
    }
    return rank
  }

  #hashPermuted(vector: StateVector, permutation: NodePermutation<S, M, T, C>): StateVectorHash {
    const { nodesAt, messagesAt } = this.#stateCodec
    const hash = new StateVectorHash()
    hash.add(HISTORY_SLOT, permutation.history(vector[HISTORY_SLOT] as number))
    for (let at = FAULT_COUNTS_SLOT; at < nodesAt; at++) hash.add(at, vector[at] as number)
    for (let at = nodesAt; at < messagesAt; at++)
      hash.add(nodesAt + (permutation.nodeIndices[at - nodesAt] as number), permutation.cell(vector[at] as number))
    for (let at = messagesAt; at < vector.length; at++) hash.add(messagesAt, permutation.input(vector[at] as number))
    return hash
  }

  /** During a network partition, only the nodes on the same side are interchangeable. */
  #permutationsDuring(partitionId: number): readonly NodePermutation<S, M, T, C>[] {
    this.#byPartition[partitionId] ??= this.#permutations.filter((permutation) =>
      permutation.preserves(this.#stateCodec.partitions.get(partitionId) ?? []),
    )
    return this.#byPartition[partitionId]
  }
}
