import type { ThreadsConfig } from './config.ts'

export const SHARED_MEMORY_ADDRESS = 'memory'

/** The settings that determine which code the threads run. */
export interface ThreadProgramSetup extends Required<Omit<ThreadsConfig, 'scheduler'>> {
  /** The IDs of the disabled lines. */
  readonly without: readonly string[]
}

/** One atomic operation on a shared object. */
export interface MemoryAccess {
  readonly op:
    | 'read'
    | 'write'
    | 'add'
    | 'lock'
    | 'try'
    | 'unlock'
    | 'down'
    | 'up'
    | 'wait'
    | 'notify'
    | 'broadcast'
    | 'arrive'
  readonly on: string
  readonly value?: number
}

/** Shared memory's reply to an access. */
export interface MemoryAccessResult {
  readonly kind: 'answer'
  /** The value of the variable or semaphore before the access. */
  readonly before: number
  /** The value after the access. For a `try` operation that succeeds, it is 1. */
  readonly value: number
  readonly waits: boolean
  /** The thread that holds the lock after the access. */
  readonly holder: string | null
  readonly woken: readonly string[]
  /** Whether this access completes a cycle of threads that wait for each other's locks. */
  readonly closesRing: boolean
}

export type ThreadsMessage =
  | ({ readonly kind: 'access' } & MemoryAccess)
  | MemoryAccessResult
  | { readonly kind: 'wake' }
  | { readonly kind: 'mail'; readonly name: string; readonly value: number }

export const THREAD_SCHEDULING_TIMER = { kind: 'turn' } as const
export type ThreadsTimer = typeof THREAD_SCHEDULING_TIMER

export type ThreadsCommand =
  { readonly do: 'start' } | { readonly do: 'schedule'; readonly by: ThreadsConfig['scheduler'] }

interface ThreadInboxMessage {
  readonly from: string
  readonly value: number
}

export interface ThreadState {
  readonly role: 'thread'
  /** `running` means that the thread is in the middle of a line. */
  phase: 'ready' | 'running' | 'waiting' | 'done'
  /** The line that the thread runs next or is blocked in. Null when the thread has finished. */
  line: string | null
  /** Number of completed rounds. */
  round: number
  locals: Record<string, number>
  inbox: ThreadInboxMessage[]
  /**
   * The code (see releasedCodes.ts) of the thread's latest safety violation, or null. The hash of a run includes this
   * string.
   */
  wrong: string | null
}

/** The state of a shared variable, lock, semaphore, condition variable or barrier. */
export interface SharedObjectState {
  value: number
  holder: string | null
  /** The threads that are blocked on this object, in FIFO order. */
  queue: string[]
}

/** The state of the node that holds all shared objects and the scheduling mode. */
export interface SharedMemoryState {
  readonly role: 'memory'
  readonly setup: ThreadProgramSetup
  cells: Record<string, SharedObjectState>
  /**
   * The threads whose `tryLock` has failed since the last time that any thread made progress. Used to detect livelock.
   */
  gaveWay: string[]
  scheduler: ThreadsConfig['scheduler']
  /** Whether the user has taken over scheduling. If so, the scenario's schedule is ignored. */
  isTakenOver: boolean
}

export type ThreadsNodeState = ThreadState | SharedMemoryState
