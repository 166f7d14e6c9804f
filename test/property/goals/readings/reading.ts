import type { RandomStream } from '../../../../src/engine/kernel/random.ts'
import type { observeRun } from '../runAttempts.ts'

/**
 * Decides from the words of a task alone whether an attempt solves it, without the task's checks. For a run, the
 * argument is what `observeRun` returns. For a page, it is the URL state.
 */
interface Reading<Attempt> {
  /** The meaning of each goal, by its words. So a reworded goal needs a new reading. */
  readonly goals: Readonly<Record<string, (attempt: Attempt) => unknown>>
  /** A further demand of the headline, which the goals together must ensure. */
  headline?(attempt: Attempt): unknown
}

export type RunReadings = Readonly<Record<string, Reading<ReturnType<typeof observeRun>>>>

export type PageReadings = Readonly<
  Record<string, Reading<string> & { listStates(random: RandomStream): readonly string[] }>
>
