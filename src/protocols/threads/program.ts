import type { Property } from '../../engine/checker/property.ts'
import { createArray } from '../../engine/text/collections.ts'
import type { PhraseTable } from '../../engine/text/phraseTable.ts'
import type { ProgramSpecificThreadFact } from './facts.ts'
import type { NonNumericThreadsOutcome, ThreadsOutcome, ThreadViolation } from './releasedCodes.ts'
import type { MemoryAccess, SharedMemoryState, ThreadProgramSetup } from './state.ts'

/** The thread's own data that a line can read. */
export interface ThreadLocalContext {
  /** The thread's 1-based index among the threads that run the same routine. */
  readonly i: number
  readonly round: number
  readonly locals: Record<string, number>
}

/**
 * The value that a line gets from a shared memory access or from a message. `before` is the value before the access.
 */
export interface ValueFromMemoryOrMessage {
  readonly value: number
  readonly before: number
  readonly from?: string
}

/** A function that runs after a line has accessed shared memory or received a message. */
type AfterAccess<Result> = (local: ThreadLocalContext, received: ValueFromMemoryOrMessage) => Result

/** A line of a program. Lines are atomic: other threads can run between two lines, but never during one. */
export interface ProgramLine {
  /** The text in the listing. Two leading spaces indent the line. */
  readonly text: string
  readonly access?: (local: ThreadLocalContext) => MemoryAccess
  readonly send?: (local: ThreadLocalContext) => { readonly to: string; readonly name: string; readonly value: number }
  readonly receives?: true
  /** Returns the local variables that the line sets. */
  readonly sets?: AfterAccess<Record<string, number>>
  /** The line's condition, and the line to jump to if the condition is false. */
  readonly test?: {
    readonly holds: AfterAccess<boolean>
    readonly otherwise: string
  }
  /** The line to jump to, instead of the next one. `end` ends the round, and `exit` ends the thread. */
  readonly goto?: string
  /** Returns the safety violation that this line has just caused, if any. */
  readonly violation?: AfterAccess<ThreadViolation | false>
  /**
   * Returns what the line did in the program's own terms, such as a haircut. The narration then describes this fact
   * instead of the memory access.
   */
  readonly fact?: AfterAccess<ProgramSpecificThreadFact>
  /** Whether the user can disable the line. */
  readonly canDisable?: true
  /**
   * Whether a thread that blocks on this line is only waiting for work, like the sleeping barber. If it waits forever,
   * that is not a deadlock.
   */
  readonly isIdle?: true
}

/** A piece of code and the threads that run it. */
export interface ThreadRoutine {
  readonly name: string
  readonly signature: string
  readonly threads: readonly string[]
  /** How many times each thread runs the routine. If omitted, the threads loop indefinitely. */
  readonly rounds?: number
  /** The lines by name. A value of `false` means that this variant omits the line. */
  readonly lines: Readonly<Partial<Record<string, ProgramLine | false>>>
}

export interface SharedObjectSpec {
  /**
   * A `tally` is a counter that only records what happened, such as the number of haircuts. No thread's behavior
   * depends on it, so it is not checked for data races.
   */
  readonly kind: 'variable' | 'tally' | 'lock' | 'semaphore' | 'condition' | 'barrier'
  /** The initial value. For a barrier, the number of threads that must arrive. */
  readonly value?: number
  /** The routine whose threads can unblock the threads that wait on this object. */
  readonly signaledBy?: string
  /** The lock associated with a condition variable. */
  readonly lock?: string
}

/** A classic concurrency problem, with a buggy variant and one or more alternatives. */
export interface ThreadProgram {
  readonly title: string
  /** A short title for each variant, by variant name. */
  readonly variants: PhraseTable
  /** The plural noun for the threads whose number is configurable, and the allowed range of that number. */
  readonly threads: {
    readonly noun: string
    /** The singular of `noun`. Needed if `min` is 1. */
    readonly singular?: string
    readonly min: number
    readonly defaultCount: number
    readonly max: number
  }
  /** The safety invariant that holds as long as no line reports a violation. */
  readonly invariant?: Omit<Property, 'kind'>
  /** The word for a lock in this program's narration, such as "fork". */
  readonly lockNoun?: string
  shared(setup: ThreadProgramSetup): Readonly<Record<string, SharedObjectSpec>>
  routines(setup: ThreadProgramSetup): readonly ThreadRoutine[]
  /**
   * Returns an outcome if the threads have stopped but some work is left undone, such as a customer who was never
   * served. Otherwise returns false.
   */
  leftoverWork?(cells: SharedMemoryState['cells']): ThreadsOutcome | false
  /**
   * The outcome of a run in which all threads finish: either a constant, or a function that computes the outcome from
   * the shared objects. If the run has a safety violation, the violation is reported instead of the constant.
   */
  readonly outcome:
    | NonNumericThreadsOutcome
    | ((cells: SharedMemoryState['cells'], violation: ThreadViolation | undefined) => ThreadsOutcome)
}

/** Returns a line that makes one call on a shared object, such as `lock(m)`. */
export const createSynchronizationCallLine = (op: MemoryAccess['op'], on: string): ProgramLine => ({
  text: `${op}(${on})`,
  access: () => ({ op, on }),
  canDisable: true,
})

/** The programs call their only mutex `m`. */
export const LOCK_MUTEX_LINE = createSynchronizationCallLine('lock', 'm')
export const UNLOCK_MUTEX_LINE = createSynchronizationCallLine('unlock', 'm')

/** Returns the `access` of a line that performs the same operation in every thread and round. */
export const createMemoryAccessGetter = (op: MemoryAccess['op'], on: string) => (): MemoryAccess => ({ op, on })
export const createAtomicAddAccessGetter = (on: string, value: number) => (): MemoryAccess => ({ op: 'add', on, value })

export const alphabeticThreadNames = (count: number): string[] => 'ABCDEFG'.split('').slice(0, count)
export const numberedThreadNames = (letter: string, count: number): string[] =>
  createArray(count, (i) => `${letter}${i + 1}`)
