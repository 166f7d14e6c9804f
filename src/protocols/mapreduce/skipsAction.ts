import type { World } from '../../engine/kernel/world.ts'
import type { ScenarioAction } from '../../engine/scenario/scenario.ts'
import { mapReducePreconditionErrors } from './preconditions.ts'
import type { MapReduceState } from './state.ts'

/**
 * The client ignores a submission if it has no job to submit. A refused HDFS request is not skipped: the result lists
 * its outcome. See `Protocol.mapReduceSkipsAction`.
 */
export function mapReduceSkipsAction(action: ScenarioAction, world: World<MapReduceState>): true | undefined {
  const isSubmission = action.do === 'submit' || action.do === 'resubmit'
  return isSubmission && mapReducePreconditionErrors(action, world).length > 0 ? true : undefined
}
