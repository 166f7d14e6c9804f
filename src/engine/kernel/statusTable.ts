import type { NodeStatus } from './world.ts'

const STATUSES: readonly NodeStatus[] = ['up', 'crashed', 'stopped']
const UP = STATUSES.indexOf('up')

/**
 * The status of every node, by node index. It uses one byte per node, because every message delivery reads a status.
 */
export class NodeStatusTable {
  #codes = new Uint8Array(64)
  #count = 0

  /** Adds a node with the status `up`. */
  add(): void {
    if (this.#count === this.#codes.length) {
      const longer = new Uint8Array(2 * this.#codes.length)
      longer.set(this.#codes)
      this.#codes = longer
    }
    this.#codes[this.#count++] = UP
  }

  isUp(index: number): boolean {
    return this.#codes[index] === UP
  }

  get(index: number): NodeStatus {
    return STATUSES[this.#codes[index] as number] as NodeStatus
  }

  set(index: number, status: NodeStatus): void {
    this.#codes[index] = STATUSES.indexOf(status)
  }
}
