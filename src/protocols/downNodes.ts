import { type Fault, fault, pathText } from '../engine/scenario/fault.ts'

/** Who is down by then, from one planned action of a script to the next. */
export class DownNodes {
  readonly #down = new Set<unknown>()
  readonly #uncertain: Set<unknown>

  /**
   * Of some nodes nothing is known: interventions (`at_step`), which happen somewhere in between, or faulty actions
   * name them.
   */
  constructor(uncertain: Iterable<unknown>) {
    this.#uncertain = new Set(uncertain)
  }

  crash(name: unknown): void {
    this.#down.add(name)
  }

  /** Some of these may be down from now on: only the run says which. */
  crashSomeOf(names: Iterable<unknown>): void {
    for (const name of names) this.#uncertain.add(name)
  }

  isUncertain(name: unknown): boolean {
    return this.#uncertain.has(name)
  }

  isDown(name: unknown): boolean {
    return this.#down.has(name) && !this.isUncertain(name)
  }

  /** It is up again, by whatever way. */
  comesBack(name: unknown): void {
    this.#down.delete(name)
  }

  /** `recover` brings back who is down, and nobody else. */
  recover(name: unknown, path: readonly (string | number)[]): Fault[] {
    const isFine = this.#down.has(name) || this.isUncertain(name)
    this.comesBack(name)
    return isFine ? [] : [fault(pathText(path), 'a node that has crashed earlier in the run', name)]
  }
}
