/**
 * A ring buffer of the nodes on which the recent steps ran. It costs one memory write per step, and it saves an
 * incremental checker from inspecting every node after each step. It has at least as many entries as there are nodes.
 */
export class RecentlyActiveNodeLog {
  #nodes = new Int32Array(1024)
  /** The entries up to and including this step have been discarded. */
  #discardedUpTo = 0

  /** Grows the buffer if it has fewer than `count` entries. Growing discards the entries up to step `steps`. */
  ensureCapacity(count: number, steps: number): void {
    if (count <= this.#nodes.length) return
    this.#nodes = new Int32Array(2 * this.#nodes.length)
    this.#discardedUpTo = steps
  }

  add(step: number, node: number): void {
    this.#nodes[step & (this.#nodes.length - 1)] = node
  }

  /**
   * Returns the nodes of steps `first` to `last`, possibly with duplicates, or undefined if those entries were
   * discarded. A step without a node yields the node of an earlier step.
   */
  between(first: number, last: number): number[] | undefined {
    if (first <= this.#discardedUpTo || last - first >= this.#nodes.length) return undefined
    const nodes: number[] = []
    for (let step = first; step <= last; step++) nodes.push(this.#nodes[step & (this.#nodes.length - 1)] as number)
    return nodes
  }
}
