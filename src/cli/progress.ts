import type { AnyProtocol } from '../protocols/registry.ts'
import { noteProgressReport } from './progressWatchdog.ts'

/** When standard error is no terminal, a line comes so long after the process starts, then each time twice as long after the one before. */
const FIRST_ms = 10_000
const MOST_ms = 60_000
/** On a terminal one line changes so often, from the first second on. */
const CHANGE_ms = 500
const CLEAR = '\r\u001b[K'

/** Where the words go. */
type Output = { readonly isTTY?: boolean; write(words: string): unknown }

/**
 * Says on standard error how far long work is: on a terminal in one line that changes, elsewhere in a line now and then,
 * so that a log stays short. Quick work says nothing.
 */
export class Progress {
  readonly #output: Output
  readonly #isTerminal: boolean
  #pause_ms: number
  #due_ms: number
  #isShown = false

  constructor(output: Output = process.stderr) {
    this.#output = output
    this.#isTerminal = output.isTTY === true
    this.#pause_ms = this.#isTerminal ? 1_000 : FIRST_ms
    this.#due_ms = this.#isTerminal ? performance.now() + this.#pause_ms : FIRST_ms
  }

  /** How far the work is. `words` are asked for where they are due. */
  at(words: () => string): void {
    const now_ms = performance.now()
    if (now_ms < this.#due_ms) return
    this.#pause_ms = this.#isTerminal ? CHANGE_ms : Math.min(MOST_ms, 2 * this.#pause_ms)
    this.#due_ms = now_ms + this.#pause_ms
    this.#isShown = this.#isTerminal
    noteProgressReport()
    this.#output.write(this.#isTerminal ? `${CLEAR}${words()}` : `${words()}\n`)
  }

  /** The same in percent. */
  share(share: number): void {
    this.at(() => `${Math.floor(100 * share)}%`)
  }

  /** The work is done: its line on a terminal goes. */
  end(): void {
    if (this.#isShown) this.#output.write(CLEAR)
    this.#isShown = false
  }
}

/** How far a run is, whose end nobody knows. */
export function stepsDone(steps: number, now_us: number): string {
  return `${steps.toLocaleString('en')} steps, ${(now_us / 1e6).toLocaleString('en')} s of simulated time`
}

const NODES_PER_REPORT = 4096

/** The same protocol, reporting how many nodes it has built. A ring of a million nodes takes seconds to build. */
export function withSetupProgress(protocol: AnyProtocol, progress: Progress): AnyProtocol {
  return {
    ...protocol,
    *population(scenario, workload) {
      let count = 0
      for (const node of protocol.population(scenario, workload)) {
        yield node
        if (++count % NODES_PER_REPORT === 0) progress.at(() => `${count.toLocaleString('en')} nodes created`)
      }
    },
  }
}
