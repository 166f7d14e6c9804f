// A resource limit for one MapReduce task that runs user code. The limit is `base + perCharacter * size`, and at most
// `max`. The size is the length of the task's data as JSON. docs/own-jobs.md lists the values.

interface Limit {
  readonly base: number
  readonly perCharacter: number
  readonly max?: number
}

/** Limits the number of loop iterations and function calls in the user's code. */
export const SANDBOX_STEP_LIMIT = { base: 10_000_000, perCharacter: 100 } as const satisfies Limit
/** QuickJS calls its interrupt handler once per this many steps. */
export const SANDBOX_STEPS_PER_INTERRUPT = 10_000

/**
 * Limits all work of the interpreter, including its built-in functions, such as regular expressions. metering.ts
 * defines one unit of work.
 */
export const SANDBOX_WORK_UNIT_LIMIT = { base: 400_000_000, perCharacter: 3000 } as const satisfies Limit
/**
 * Restoring a memory snapshot costs one unit of work per this many bytes. metering.ts charges the same rate for copying
 * memory inside the interpreter.
 */
export const SNAPSHOT_BYTES_PER_WORK_UNIT = 16

/** Resetting the interpreter takes about as long as this many units of work (see metering.ts). */
export const WORK_UNITS_PER_SANDBOX_RESET = 200_000
/**
 * The maximum work that user code may do on the page's main thread. It blocks the page for a few animation frames.
 * Slower functions run in a worker.
 */
export const MAX_WORK_UNITS_ON_MAIN_THREAD = 20_000_000

export const SANDBOX_MEMORY_LIMIT_BYTES: Limit = { base: 64 * 2 ** 20, perCharacter: 64, max: 512 * 2 ** 20 }

/**
 * Limits the size of one task's output, in characters. The output is copied out of the interpreter, so the
 * interpreter's memory limit does not cover it.
 */
export const SANDBOX_OUTPUT_LIMIT_CHARS: Limit = { base: 4_000_000, perCharacter: 8, max: 64_000_000 }

/** The total output size allowed for all map tasks of a job. The same limit applies separately to all reduce tasks. */
export const JOB_OUTPUT_LIMIT_BYTES = { base: 32_000_000, perInputByte: 16 } as const

/**
 * Limits the total time that one user function may take over all its tasks, on the page and on the command line.
 * Exceeding it stops the job. This limit is the only way in which the computer's speed can affect the result.
 */
export const SANDBOX_TIME_LIMIT_ms = { base: 8000, perCharacter: 0.01 } as const satisfies Limit

/** Exception messages are truncated because they are copied into node states and messages. */
export const MAX_EXCEPTION_MESSAGE_LENGTH = 1000

export const scaleSandboxLimitToInputSize = (
  { base, perCharacter, max = Number.POSITIVE_INFINITY }: Limit,
  characters: number,
) => Math.min(max, base + perCharacter * characters)
