import { changeSegment, nodeSegment, say } from '../../engine/kernel/role.ts'
import { type FailureCode, formatFailureCode } from './failureCodes.ts'
import type { MapReduceContext } from './settings.ts'
import { type AttemptId, MASTER } from './state.ts'
import { formatTask } from './taskNames.ts'

/** Reports a failed task attempt to the master. */
export function reportFailure(attempt: AttemptId, why: FailureCode, ctx: MapReduceContext): void {
  ctx.send(MASTER, { kind: 'attemptFailed', attempt, why })
  ctx.explain?.({
    says: say`Worker ${nodeSegment(ctx.self)} ${changeSegment(`cannot finish ${formatTask(attempt)}`)}: ${formatFailureCode(why)}`,
    sends: say`reports the failure to the ${nodeSegment(MASTER)}`,
  })
}
