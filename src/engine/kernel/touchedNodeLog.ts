/**
 * A ring buffer that records on which node each recent step ran. With it, an invariant checker inspects only the nodes
 * that may have changed, not all nodes. The buffer has at least as many entries as there are nodes.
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
   * Returns the nodes on which steps `first` to `last` ran, or undefined if the buffer no longer holds these steps. The
   * list may contain duplicates. It may also contain extra nodes, because a step that runs on no node, such as a
   * network partition, does not overwrite the old entry in the ring buffer.
   */
  between(first: number, last: number): number[] | undefined {
    if (first <= this.#discardedUpTo || last - first >= this.#nodes.length) return undefined
    const nodes: number[] = []
    for (let step = first; step <= last; step++) nodes.push(this.#nodes[step & (this.#nodes.length - 1)] as number)
    return nodes
  }
}
