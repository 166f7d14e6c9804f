import {
  createExpectedGotError,
  type DocumentPath,
  type ValidationError,
} from '../engine/scenario/createExpectedGotError.ts'

/** Tracks which nodes are down while a scenario's actions are validated in order. */
export class DownNodeTracker {
  readonly #down = new Set<unknown>()
  readonly #uncertain: Set<unknown>

  /**
   * @param uncertain The nodes whose status cannot be tracked. Examples are a node named in an invalid action, and one
   * named in a user action (`at_step`), which may run at any point of the scenario.
   */
  constructor(uncertain: Iterable<unknown>) {
    this.#uncertain = new Set(uncertain)
  }

  crash(name: unknown): void {
    this.#down.add(name)
  }

  /**
   * Records that any of these nodes may be down from now on. Validation cannot tell which, because it runs no
   * simulation.
   */
  crashSomeOf(names: Iterable<unknown>): void {
    for (const name of names) this.#uncertain.add(name)
  }

  isUncertain(name: unknown): boolean {
    return this.#uncertain.has(name)
  }

  isDown(name: unknown): boolean {
    return this.#down.has(name) && !this.isUncertain(name)
  }

  /** Records that the node is up again, for any reason. */
  markUp(name: unknown): void {
    this.#down.delete(name)
  }

  /** Validates a `recover` action, which is allowed only for a node that is down, and marks the node as up. */
  recover(name: unknown, path: DocumentPath): ValidationError[] {
    const isFine = this.#down.has(name) || this.isUncertain(name)
    this.markUp(name)
    return isFine ? [] : [createExpectedGotError(path, 'a node that has crashed earlier in the run', name)]
  }
}
