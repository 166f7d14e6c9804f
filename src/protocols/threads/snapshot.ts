import type { World } from '../../engine/kernel/world.ts'
import { isNodeUp } from '../../engine/kernel/world.ts'
import { namesOfItems, withoutItems } from '../../engine/text/collections.ts'
import { ConfiguredThreadProgram } from './code.ts'
import { findObjectThatBlocksThread, isInDeadlockCycle } from './memory.ts'
import { decodeNonNumericThreadsOutcome, type ThreadsOutcome, type ThreadViolation } from './releasedCodes.ts'
import { SHARED_MEMORY_ADDRESS, type SharedMemoryState, type ThreadState, type ThreadsNodeState } from './state.ts'

/** A thread's status, derived from its own state and from shared memory. */
export interface ThreadStatus {
  readonly name: string
  readonly state: ThreadState
  readonly phase: ThreadState['phase'] | 'killed'
  readonly holds: readonly string[]
  /** The shared object on which the thread is blocked. */
  readonly waitsAt: string | undefined
  /** Whether the thread is alive and has work left. */
  readonly isBusy: boolean
}

/** A global view of all threads and shared memory, used to detect deadlocks, livelocks and data races. */
export class ThreadsSnapshot {
  readonly memory: SharedMemoryState
  readonly code: ConfiguredThreadProgram
  readonly threads: readonly ThreadStatus[]
  readonly #world: World<ThreadsNodeState>

  constructor(world: World<ThreadsNodeState>) {
    const memory = world.state(SHARED_MEMORY_ADDRESS) as SharedMemoryState
    this.#world = world
    this.memory = memory
    this.code = ConfiguredThreadProgram.of(memory.setup)
    this.threads = this.code.threads.map((name) => {
      const state = world.state(name) as ThreadState
      const phase = isNodeUp(world, name) ? state.phase : 'killed'
      const isIdle = phase === 'waiting' && this.code.lineAt(state)?.isIdle === true
      return {
        name,
        state,
        phase,
        holds: Object.keys(memory.cells).filter((cell) => memory.cells[cell]?.holder === name),
        waitsAt: findObjectThatBlocksThread(memory, name),
        isBusy: phase !== 'done' && phase !== 'killed' && !isIdle,
      }
    })
  }

  #names(matches: (thread: ThreadStatus) => boolean): string[] {
    return namesOfItems(this.threads.filter(matches))
  }

  get ready(): string[] {
    return this.#names(({ phase }) => phase === 'ready')
  }

  get busy(): string[] {
    return this.#names(({ isBusy }) => isBusy)
  }

  get violators(): string[] {
    return this.#names(({ state }) => state.wrong !== null)
  }

  /** A safety violation that any thread has caused. */
  get violation(): ThreadViolation | undefined {
    const code = this.threads.find(({ state }) => state.wrong !== null)?.state.wrong
    return code ? (decodeNonNumericThreadsOutcome(code) as ThreadViolation) : undefined
  }

  /**
   * Returns a thread's edges in the wait-for graph: the holder of its lock, or else every thread that could still
   * unblock it.
   */
  waitsFor({ name, phase, waitsAt: at }: ThreadStatus): string[] {
    if (phase !== 'waiting') return []
    const holder = this.memory.cells[at ?? '']?.holder
    if (holder != null) return [holder]
    const { code } = this
    const couldUnblock = (other: ThreadStatus) =>
      at === undefined
        ? code.routineOf(other.name) !== code.routineOf(name)
        : code.routineOf(other.name).name === code.shared[at]?.signaledBy && other.waitsAt !== at
    return this.#names((other) => other.phase !== 'done' && couldUnblock(other))
  }

  /**
   * The threads that wait for each other's locks in a cycle. The list stays empty until the last of these threads has
   * learned from shared memory that it is blocked.
   */
  get deadlockCycle(): string[] {
    const cycle = this.threads.filter(({ name }) => isInDeadlockCycle(this.memory, name))
    return cycle.some(({ phase }) => phase === 'running') ? [] : namesOfItems(cycle)
  }

  /** The threads that can never continue, either because they wait in a cycle or because no thread can run. */
  get blockedForever(): string[] {
    const isQuiescent = this.ready.length === 0 && this.#world.messagesInFlight().length === 0
    return isQuiescent && this.busy.length > 0
      ? this.#names(({ phase }) => phase === 'waiting' || phase === 'running')
      : this.deadlockCycle
  }

  /** The threads that were killed before they had finished. */
  get killed(): string[] {
    return this.#names(({ phase, state }) => phase === 'killed' && state.phase !== 'done')
  }

  /** The threads that can never continue because they wait for a killed thread, directly or through other threads. */
  get blockedByKilled(): string[] {
    const cycle = this.deadlockCycle
    const causes = new Set(withoutItems(this.killed, cycle))
    // The loop also visits the threads that it adds to the set, so it finds the threads that wait indirectly.
    for (const cause of causes)
      for (const name of this.#names((thread) => this.waitsFor(thread).includes(cause))) causes.add(name)
    return this.blockedForever.filter((name) => causes.has(name))
  }

  /** The threads that can never continue, although no killed thread is to blame. */
  get deadlocked(): string[] {
    const { blockedForever } = this
    const excused = blockedForever.length === 0 ? [] : this.blockedByKilled
    return withoutItems(blockedForever, excused)
  }

  /**
   * The threads in a livelock. If every thread with work left has failed a `tryLock` since the last progress, these
   * threads are returned. Otherwise the list is empty.
   */
  get livelocked(): string[] {
    const { busy } = this
    return busy.every((name) => this.memory.gaveWay.includes(name)) ? busy : []
  }

  /** A data race: two or more threads are about to access the same variable, and at least one of them modifies it. */
  get race(): { readonly on: string; readonly threads: readonly string[] } | undefined {
    const uses = this.threads.flatMap(({ name, state, phase }) => {
      const access = phase === 'ready' || phase === 'running' ? this.code.nextAccessOf(name, state) : undefined
      return access && this.code.shared[access.on]?.kind === 'variable' ? { name, ...access } : []
    })
    const write = uses.find((use) => use.op !== 'read' && uses.some((other) => other !== use && other.on === use.on))
    return write && { on: write.on, threads: namesOfItems(uses.filter(({ on }) => on === write.on)) }
  }

  /** The outcome of the run. Undefined while the run is still in progress. */
  get outcome(): (ThreadsOutcome & { readonly isWrong: boolean }) | undefined {
    if (this.deadlocked.length > 0) return { kind: 'deadlock', isWrong: true }
    if (this.busy.length > 0 && this.blockedForever.length === 0) return undefined
    if (this.killed.length > 0) return { kind: 'threadKilled', isWrong: true }
    const { code, memory, violation } = this
    const leftoverWork = code.program.leftoverWork?.(memory.cells)
    if (leftoverWork) return { ...leftoverWork, isWrong: true }
    const { outcome } = code.program
    const result = typeof outcome === 'string' ? { kind: violation ?? outcome } : outcome(memory.cells, violation)
    return { ...result, isWrong: violation !== undefined }
  }
}
