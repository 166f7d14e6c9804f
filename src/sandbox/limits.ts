// The limits on one task of a job with user functions. Sizes are characters of the task's input or output as JSON.
// docs/own-jobs.md lists these values.

interface Limit {
  readonly base: number
  readonly perCharacter: number
  readonly max?: number
}

/** Loop iterations and calls in the user's code. */
export const SANDBOX_STEP_LIMIT = { base: 10_000_000, perCharacter: 100 } as const satisfies Limit
/** QuickJS calls its interrupt handler once per this many steps. */
export const SANDBOX_STEPS_PER_INTERRUPT = 10_000

/** All work of the interpreter, including its built-in functions: see metering.ts. */
export const SANDBOX_WORK_LIMIT = { base: 400_000_000, perCharacter: 3000 } as const satisfies Limit
/** Resetting the interpreter takes about as long as spending this much fuel. */
export const WORK_UNITS_PER_SANDBOX_RESET = 200_000
/** The fuel that may be spent on the page's main thread, which takes a few frames. Slower functions run in a worker. */
export const MAX_WORK_UNITS_ON_MAIN_THREAD = 20_000_000

export const SANDBOX_MEMORY_LIMIT_BYTES: Limit = { base: 64 * 2 ** 20, perCharacter: 64, max: 512 * 2 ** 20 }

/** Results leave the interpreter, so its memory limit does not cover them. */
export const SANDBOX_OUTPUT_LIMIT: Limit = { base: 4_000_000, perCharacter: 8, max: 64_000_000 }

/** The total output size allowed for all map tasks of a job. The same limit applies separately to all reduce tasks. */
export const JOB_OUTPUT_LIMIT_BYTES = { base: 32_000_000, perInputByte: 16 } as const

/**
 * The total time of one function over all its tasks, on the page and on the command line. The clock can stop a
 * function, but it never changes a result.
 */
export const SANDBOX_TIME_LIMIT_ms = { base: 8000, perCharacter: 0.01 } as const satisfies Limit

/** Exception messages are truncated because they are copied into node states and messages. */
export const MAX_EXCEPTION_MESSAGE_LENGTH = 1000

export const limitForInputSize = ({ base, perCharacter, max = Number.POSITIVE_INFINITY }: Limit, characters: number) =>
  Math.min(max, base + perCharacter * characters)
