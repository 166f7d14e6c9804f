import type { MapReduceContext } from '../settings.ts'
import type { MapAttempt, ReduceAttempt } from '../state.ts'
import { MAPREDUCE_MASTER, type TaskAttemptId } from '../state.ts'
import type { JobFailure } from '../text/failures.ts'
import { frozenCopyOfJobFailure } from '../text/failures.ts'

/** Marks an attempt as failed, and reports the failure to the master. */
export function failAttempt(a: MapAttempt | ReduceAttempt, failure: JobFailure, ctx: MapReduceContext): void {
  a.phase = 'failed'
  a.why = frozenCopyOfJobFailure(failure)
  reportAttemptFailure(a.id, a.why, ctx)
}
export function reportAttemptFailure(attempt: TaskAttemptId, why: JobFailure, ctx: MapReduceContext): void {
  ctx.send(MAPREDUCE_MASTER, { kind: 'attemptFailed', attempt, why })
  ctx.note?.({ kind: 'attemptFailureReported', attempt, why })
}
