import { UserCodeError } from '../../../engine/scenario/userCodeError.ts'
import type { SandboxWorkBudget } from '../../../sandbox/failures.ts'
import { MAX_WORK_UNITS_ON_MAIN_THREAD } from '../../../sandbox/limits.ts'

/**
 * The units of work that the driver and all executors together may use in one run. This takes a few seconds, and is
 * enough for a word count over the largest input.
 */
const MAX_TOTAL_WORK = 800_000_000

/** The work that is charged for simulating the cluster, outside the sandbox. */
export const SPARK_SIMULATION_WORK_COSTS = {
  perStage: 200_000,
  perTask: 250_000,
  /** For each partition that a task computes, and each block that it reads. */
  perTaskItem: 5000,
  /** For each record that an operation reads. */
  perRecord: 100,
  /** For each character of the earlier actions' results, because every task message carries these results. */
  perResultCharacter: 30,
} as const

export const createSparkWorkBudget = (): SandboxWorkBudget => ({ remaining: MAX_TOTAL_WORK })

/** Subtracts `work` from the budget. If the budget is exceeded, the error names `line` of the program. */
export function subtractFromSparkWorkBudget(budget: SandboxWorkBudget, work: number, line: number | undefined): void {
  budget.remaining -= work
  if (budget.remaining < 0)
    throw new UserCodeError(
      'The run does too much computation in total. Use less data, fewer partitions or fewer iterations.',
      { line },
    )
}

/** Thrown to abort the task of `runWithinMainThreadWorkBudget` when it has used too much work. */
class QuickWorkExceeded extends Error {}

let quickWork = Number.POSITIVE_INFINITY

/** The work that is still allowed inside `runWithinMainThreadWorkBudget`. Elsewhere it is infinite. */
export const remainingMainThreadWorkBudget = (): number => quickWork

export function subtractFromMainThreadWorkBudget(work: number): void {
  quickWork -= work
  if (quickWork < 0) throw new QuickWorkExceeded()
}

/** Runs `task`, but stops it and returns false before it would block the page noticeably. */
export function runWithinMainThreadWorkBudget(task: () => void): boolean {
  quickWork = MAX_WORK_UNITS_ON_MAIN_THREAD
  try {
    task()
    return true
  } catch (error) {
    if (error instanceof QuickWorkExceeded) return false
    throw error
  } finally {
    quickWork = Number.POSITIVE_INFINITY
  }
}
