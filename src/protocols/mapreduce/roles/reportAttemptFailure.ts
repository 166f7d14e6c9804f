import { changedValueInSentence, nodeInSentence, say } from '../../../engine/kernel/role.ts'
import type { MapReduceContext } from '../settings.ts'
import { MAPREDUCE_MASTER, type TaskAttemptId } from '../state.ts'
import { formatJobFailure, type JobFailure } from '../text/failures.ts'
import { formatMapReduceTask } from '../text/taskNames.ts'

/** Reports a failed task attempt to the master. */
export function reportAttemptFailure(attempt: TaskAttemptId, why: JobFailure, ctx: MapReduceContext): void {
  ctx.send(MAPREDUCE_MASTER, { kind: 'attemptFailed', attempt, why })
  ctx.explain?.({
    says: say`Worker ${nodeInSentence(ctx.self)} ${changedValueInSentence(`cannot finish ${formatMapReduceTask(attempt)}`)}: ${formatJobFailure(why)}`,
    sends: say`reports the failure to the ${nodeInSentence(MAPREDUCE_MASTER)}`,
  })
}
