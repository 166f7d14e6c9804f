import type { Address } from '../kernel/role.ts'
import { exchanges, Renaming } from './renaming.ts'
import { CUT, HISTORY, type Row, SPENT } from './row.ts'
import type { Rows } from './rows.ts'
import { RowHash } from './stateSet.ts'

/**
 * Symmetry reduction: hashes a state so that states that differ only by a permutation of interchangeable nodes get the
 * same hash.
 */
export class Sameness<S, M, T, C> {
  readonly #stateCodec: Rows<S, M, T, C>
  readonly #permutations: readonly Renaming<S, M, T, C>[]

  /** @param symmetricNodes The interchangeable nodes. */
  constructor(rows: Rows<S, M, T, C>, alike: readonly Address[]) {
    this.#stateCodec = rows
    this.#permutations = exchanges(alike).map((names) => new Renaming(names, rows.nodeTransitions, rows.histories))
  }

  /** Returns the smallest hash over all permutations of the state. */
  hashOf(row: Row): RowHash {
    const { partitions, nodesAt, messagesAt } = this.#stateCodec
    // A network partition names specific nodes, so the nodes are not interchangeable while it lasts.
    if (this.#permutations.length <= 1 || partitions.get(row[CUT] as number) !== undefined) {
      const hash = new RowHash()
      for (let at = 0; at < row.length; at++) hash.add(Math.min(at, messagesAt), row[at] as number)
      return hash
    }
    let least: RowHash | undefined
    for (const renaming of this.#permutations) {
      const hash = new RowHash()
      hash.add(HISTORY, renaming.history(row[HISTORY] as number))
      for (let at = SPENT; at < nodesAt; at++) hash.add(at, row[at] as number)
      for (let at = nodesAt; at < messagesAt; at++)
        hash.add(nodesAt + (renaming.nodeIndices[at - nodesAt] as number), renaming.cell(row[at] as number))
      for (let at = messagesAt; at < row.length; at++) hash.add(messagesAt, renaming.input(row[at] as number))
      if (least === undefined || hash.isLess(least)) least = hash
    }
    return least as RowHash
  }
}
