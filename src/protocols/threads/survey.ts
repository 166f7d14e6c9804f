import type { World } from '../../engine/kernel/world.ts'
import { Code } from './code.ts'
import { isInRing, waitsAt } from './memory.ts'
import { OUTCOME_CODES } from './releasedCodes.ts'
import { MEMORY, type Memory, type Thread, type ThreadsState } from './state.ts'

/** A thread as an onlooker sees it. */
export interface Seen {
  readonly name: string
  readonly state: Thread
  readonly phase: Thread['phase'] | 'killed'
  readonly holds: readonly string[]
  /** What it waits at, in memory. */
  readonly waitsAt: string | undefined
  /** It has work left, and is alive. */
  readonly isBusy: boolean
}

/** What no thread can know: how all of them stand. */
export class Survey {
  readonly memory: Memory
  readonly code: Code
  readonly threads: readonly Seen[]
  readonly #world: World<ThreadsState>

  constructor(world: World<ThreadsState>) {
    const memory = world.state(MEMORY) as Memory
    this.#world = world
    this.memory = memory
    this.code = Code.of(memory.setup)
    this.threads = this.code.threads.map((name) => {
      const state = world.state(name) as Thread
      const phase = world.status(name) === 'up' ? state.phase : 'killed'
      const isIdle = phase === 'waiting' && this.code.lineAt(state)?.isIdle === true
      return {
        name,
        state,
        phase,
        holds: Object.keys(memory.cells).filter((cell) => memory.cells[cell]?.holder === name),
        waitsAt: waitsAt(memory, name),
        isBusy: phase !== 'done' && phase !== 'killed' && !isIdle,
      }
    })
  }

  #names(isMeant: (thread: Seen) => boolean): string[] {
    return this.threads.filter(isMeant).map(({ name }) => name)
  }

  get ready(): string[] {
    return this.#names(({ phase }) => phase === 'ready')
  }

  get busy(): string[] {
    return this.#names(({ isBusy }) => isBusy)
  }

  get wrongdoers(): string[] {
    return this.#names(({ state }) => state.wrong !== null)
  }

  /** The code of a safety violation that a thread has committed. */
  get wrong(): string | null {
    return this.threads.find(({ state }) => state.wrong !== null)?.state.wrong ?? null
  }

  /** The edges of the wait-for graph: the holder of a lock, else everybody who could still end the waiting. */
  waitsFor({ name, phase, waitsAt: at }: Seen): string[] {
    if (phase !== 'waiting') return []
    const holder = this.memory.cells[at ?? '']?.holder
    if (holder != null) return [holder]
    const { code } = this
    const couldGive = (other: Seen) =>
      at === undefined
        ? code.routineOf(other.name) !== code.routineOf(name)
        : code.routineOf(other.name).name === code.shared[at]?.givenBy && other.waitsAt !== at
    return this.#names((other) => other.phase !== 'done' && couldGive(other))
  }

  /** Those who wait for each other's locks, once the last of them has heard so. */
  get ring(): string[] {
    const ring = this.threads.filter(({ name }) => isInRing(this.memory, name))
    return ring.some(({ phase }) => phase === 'running') ? [] : ring.map(({ name }) => name)
  }

  /** Who waits for ever: in a ring, or because nobody is left who could run. */
  get deadlocked(): string[] {
    const isStill = this.ready.length === 0 && this.#world.messagesInFlight().length === 0
    return isStill && this.busy.length > 0
      ? this.#names(({ phase }) => phase === 'waiting' || phase === 'running')
      : this.ring
  }

  /** All who have work, where each has given way and none has got on since. */
  get livelocked(): string[] {
    const { busy } = this
    return busy.every((name) => this.memory.gaveWay.includes(name)) ? busy : []
  }

  /** Two threads whose next accesses are to one variable, which at least one of them changes. */
  get race(): { readonly on: string; readonly threads: readonly string[] } | undefined {
    const uses = this.threads.flatMap(({ name, state, phase }) => {
      const access = phase === 'ready' || phase === 'running' ? this.code.nextAccessOf(name, state) : undefined
      return access && this.code.shared[access.on]?.kind === 'variable' ? { name, ...access } : []
    })
    const write = uses.find((one) => one.op !== 'read' && uses.some((other) => other !== one && other.on === one.on))
    return write && { on: write.on, threads: uses.filter(({ on }) => on === write.on).map(({ name }) => name) }
  }

  /** What the run has come to; undefined while it goes on. */
  get outcome(): { readonly code: string; readonly isWrong: boolean } | undefined {
    if (this.deadlocked.length > 0) return { code: OUTCOME_CODES.deadlock, isWrong: true }
    if (this.busy.length > 0) return undefined
    if (this.threads.some(({ phase, state }) => phase === 'killed' && state.phase !== 'done'))
      return { code: OUTCOME_CODES.threadKilled, isWrong: true }
    const { program } = this.code
    const code = program.outcome(this.memory.cells, this.wrong)
    const undone = program.undone?.(this.memory.cells)
    return undone ? { code: undone, isWrong: true } : { code, isWrong: this.wrong !== null }
  }
}
