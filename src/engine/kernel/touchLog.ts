/**
 * On which node each of the last steps ran: one write to memory a step, so that who follows a run need not look at
 * every node after each. There are at least as many places as nodes.
 */
export class TouchLog {
  #nodes = new Int32Array(1024)
  /** Steps up to this one are forgotten. */
  #forgotten = 0

  /** Makes room for `count` nodes after `steps` steps. */
  makeRoom(count: number, steps: number): void {
    if (count <= this.#nodes.length) return
    this.#nodes = new Int32Array(2 * this.#nodes.length)
    this.#forgotten = steps
  }

  add(step: number, node: number): void {
    this.#nodes[step & (this.#nodes.length - 1)] = node
  }

  /**
   * The nodes of steps `first` to `last`, some of them more than once; undefined when they are forgotten. A step
   * without a node gives that of an earlier one.
   */
  between(first: number, last: number): number[] | undefined {
    if (first <= this.#forgotten || last - first >= this.#nodes.length) return undefined
    const nodes: number[] = []
    for (let step = first; step <= last; step++) nodes.push(this.#nodes[step & (this.#nodes.length - 1)] as number)
    return nodes
  }
}
