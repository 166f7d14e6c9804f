import { isObjectOrArray } from '../text/collections.ts'
import type { SymmetryClasses } from './modelCheckSpec.ts'
import { addressPermutations, NodePermutation, remember } from './nodePermutation.ts'
import { FAULT_COUNTS_SLOT, HISTORY_SLOT, PARTITION_SLOT, type StateVector } from './stateVector.ts'
import type { StateVectorCodec } from './stateVectorCodec.ts'
import { mixBits } from './storage/plainData.ts'
import { StateVectorHash } from './storage/visitedStates.ts'

const MAX_RANK = 2 ** 31 - 1

/**
 * The permutations that preserve one network partition. Each inner list has one number for each permutation, so that a
 * state needs only one lookup for each of its parts.
 */
interface PermutationGroup<S, M, T, C> {
  readonly permutations: readonly NodePermutation<S, M, T, C>[]
  /** By node: a pseudo-random multiplier for its new index, so that swapping two nodes' states changes the rank. */
  readonly weights: readonly (readonly number[])[]
  /** By the id of a node snapshot: the ids of the permuted snapshots. */
  readonly cells: (readonly number[] | undefined)[]
  /** By the id of a history: the ids of the permuted histories. */
  readonly histories: (readonly number[] | undefined)[]
}

/**
 * Symmetry reduction: hashes a state so that states that differ only by a permutation of interchangeable nodes get the
 * same hash.
 */
export class SymmetryReducer<S, M, T, C> {
  readonly #stateCodec: StateVectorCodec<S, M, T, C>
  readonly #permutations: readonly NodePermutation<S, M, T, C>[]
  readonly #interchangeable: ReadonlySet<unknown>
  /** For each permutation, the rank (a cheap hash) of the permuted state. The array is reused for every state. */
  readonly #ranks: Int32Array
  /** Indexed by the id of a network partition. */
  readonly #groups: PermutationGroup<S, M, T, C>[] = []

  /** @param classes The classes of interchangeable nodes. */
  constructor(stateCodec: StateVectorCodec<S, M, T, C>, classes: SymmetryClasses) {
    this.#stateCodec = stateCodec
    this.#permutations = addressPermutations(classes).map(
      (names) => new NodePermutation(names, stateCodec.nodeTransitions, stateCodec.histories),
    )
    this.#interchangeable = new Set(classes.flat())
    this.#ranks = new Int32Array(this.#permutations.length)
  }

  /** Returns the same hash for all permutations of a state. */
  hashOf(vector: StateVector): StateVectorHash {
    const { messagesAt } = this.#stateCodec
    const group = this.#groupDuring(vector[PARTITION_SLOT] as number)
    if (group.permutations.length > 1) return this.#smallestHash(vector, group)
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
  #smallestHash(vector: StateVector, group: PermutationGroup<S, M, T, C>): StateVectorHash {
    const lowestRank = this.#computeRanks(vector, group)
    let smallest: StateVectorHash | undefined
    for (let i = 0; i < group.permutations.length; i++) {
      if (this.#ranks[i] !== lowestRank) continue
      const hash = this.#hashPermuted(vector, group, i)
      if (smallest === undefined || hash.isLess(smallest)) smallest = hash
    }
    return smallest as StateVectorHash
  }

  /** Fills `#ranks` and the group's caches for this state, and returns the lowest rank. */
  #computeRanks(
    vector: StateVector,
    { permutations, weights, cells, histories }: PermutationGroup<S, M, T, C>,
  ): number {
    const ranks = this.#ranks
    const count = permutations.length
    const history = vector[HISTORY_SLOT] as number
    const permutedHistories =
      histories[history] ?? remember(histories, history, this.#permuteHistory(history, permutations))
    for (let i = 0; i < count; i++) ranks[i] = permutedHistories[i] as number
    for (let node = 0; node < weights.length; node++) {
      const cell = vector[this.#stateCodec.nodesAt + node] as number
      const permuted = cells[cell] ?? remember(cells, cell, this.#permuteCell(cell, permutations))
      const nodeWeights = weights[node] as readonly number[]
      for (let i = 0; i < count; i++)
        ranks[i] = (ranks[i] as number) + Math.imul(nodeWeights[i] as number, permuted[i] as number)
    }
    let lowestRank = MAX_RANK
    for (let i = 0; i < count; i++) lowestRank = Math.min(lowestRank, ranks[i] as number)
    return lowestRank
  }

  /** A permutation cannot change a value that names no interchangeable node, which saves renaming most values. */
  #permuteCell(id: number, permutations: readonly NodePermutation<S, M, T, C>[]): number[] {
    const { state, timers } = this.#stateCodec.nodeTransitions.snapshots.get(id)
    const canChange = timers.length > 0 || containsAddress(state, this.#interchangeable)
    return permutations.map((permutation) => (canChange ? permutation.cell(id) : id))
  }

  #permuteHistory(id: number, permutations: readonly NodePermutation<S, M, T, C>[]): number[] {
    const canChange = containsAddress(this.#stateCodec.histories.keyOf(id), this.#interchangeable)
    return permutations.map((permutation) => (canChange ? permutation.history(id) : id))
  }

  #hashPermuted(
    vector: StateVector,
    { permutations, cells, histories }: PermutationGroup<S, M, T, C>,
    index: number,
  ): StateVectorHash {
    const { nodesAt, messagesAt } = this.#stateCodec
    const permutation = permutations[index] as NodePermutation<S, M, T, C>
    const hash = new StateVectorHash()
    hash.add(HISTORY_SLOT, histories[vector[HISTORY_SLOT] as number]?.[index] as number)
    for (let at = FAULT_COUNTS_SLOT; at < nodesAt; at++) hash.add(at, vector[at] as number)
    for (let at = nodesAt; at < messagesAt; at++)
      hash.add(
        nodesAt + (permutation.nodeIndices[at - nodesAt] as number),
        cells[vector[at] as number]?.[index] as number,
      )
    for (let at = messagesAt; at < vector.length; at++) hash.add(messagesAt, permutation.input(vector[at] as number))
    return hash
  }

  #groupDuring(partitionId: number): PermutationGroup<S, M, T, C> {
    this.#groups[partitionId] ??= this.#createGroup(partitionId)
    return this.#groups[partitionId]
  }

  /** During a network partition, only the nodes on the same side are interchangeable. */
  #createGroup(partitionId: number): PermutationGroup<S, M, T, C> {
    const { partitions, nodeTransitions } = this.#stateCodec
    const permutations = this.#permutations.filter((permutation) =>
      permutation.preserves(partitions.get(partitionId) ?? []),
    )
    // Without symmetry, no state is ranked, and a system may have a million nodes.
    const nodes = permutations.length > 1 ? nodeTransitions.addresses : []
    const weights = nodes.map((_, node) =>
      permutations.map(({ nodeIndices }) => mixBits((nodeIndices[node] as number) + 1)),
    )
    return { permutations, weights, cells: [], histories: [] }
  }
}

/** Whether a value contains one of these addresses at any depth, also as the name of a field. */
function containsAddress(value: unknown, addresses: ReadonlySet<unknown>): boolean {
  if (!isObjectOrArray(value)) return typeof value === 'string' && addresses.has(value)
  if (Array.isArray(value)) return value.some((item) => containsAddress(item, addresses))
  for (const name in value) if (addresses.has(name) || containsAddress(value[name], addresses)) return true
  return false
}
