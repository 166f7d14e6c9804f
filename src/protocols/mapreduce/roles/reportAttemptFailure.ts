import { changeSegment, nodeSegment, say } from '../../../engine/kernel/role.ts'
import type { MapReduceContext } from '../settings.ts'
import { MAPREDUCE_MASTER, type TaskAttemptId } from '../state.ts'
import { formatFailureCode, type JobFailureCode } from '../text/failureCodes.ts'
import { formatMapReduceTask } from '../text/taskNames.ts'

/** Reports a failed task attempt to the master. */
export function reportAttemptFailure(attempt: TaskAttemptId, why: JobFailureCode, ctx: MapReduceContext): void {
  ctx.send(MAPREDUCE_MASTER, { kind: 'attemptFailed', attempt, why })
  ctx.explain?.({
    says: say`Worker ${nodeSegment(ctx.self)} ${changeSegment(`cannot finish ${formatMapReduceTask(attempt)}`)}: ${formatFailureCode(why)}`,
    sends: say`reports the failure to the ${nodeSegment(MAPREDUCE_MASTER)}`,
  })
}
