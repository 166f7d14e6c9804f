import type { MapReduceContext } from '../settings.ts'
import { MAPREDUCE_MASTER, type TaskAttemptId } from '../state.ts'
import type { JobFailure } from '../text/failures.ts'

/** Reports a failed task attempt to the master. */
export function reportAttemptFailure(attempt: TaskAttemptId, why: JobFailure, ctx: MapReduceContext): void {
  ctx.send(MAPREDUCE_MASTER, { kind: 'attemptFailed', attempt, why })
  ctx.note?.({ kind: 'attemptFailureReported', attempt, why })
}
