import { formatSkippedActions, type SkippedAction } from '../engine/run/skippedActions.ts'

const MAX_LISTED_ACTIONS = 20

/** Reports on standard error the actions that had no effect on a run. */
export function warnOfSkippedActions(skipped: readonly SkippedAction[]): void {
  for (const line of formatSkippedActions(skipped, MAX_LISTED_ACTIONS)) console.error(line)
}
