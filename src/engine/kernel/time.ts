/**
 * Virtual time, as an integer number of microseconds since the start of the run. Integers avoid rounding, so the
 * `(dueAt, seq)` order is the same on every machine.
 */
export type Microseconds = number

/** Converts a scenario's milliseconds to the kernel's microseconds. */
export function millisecondsToMicroseconds(ms: number): Microseconds {
  return Math.round(ms * 1000)
}

/** Converts a scenario's seconds to the kernel's microseconds. */
export function secondsToMicroseconds(s: number): Microseconds {
  return Math.round(s * 1_000_000)
}
