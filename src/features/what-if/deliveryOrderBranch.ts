import type { MessageId } from '../../engine/kernel/instruction.ts'
import { messageName } from '../../engine/run/eventNames.ts'
import { withEventNames } from '../../engine/run/realignActions.ts'
import type { ScenarioAction } from '../../engine/scenario/scenario.ts'
import type { BranchOrigin } from '../../store/session/branchTree.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'

/**
 * Returns the origin of a branch that delivers in-flight messages in the given order, in consecutive steps after the
 * cursor.
 */
export function branchOriginForDeliveryOrder(
  { branch, cursor, recording }: Pick<LoadedRun, 'branch' | 'cursor' | 'recording'>,
  order: readonly MessageId[],
): BranchOrigin {
  const [action, ...later] = order.map((message, i): ScenarioAction => {
    const first = withEventNames({ do: 'deliver', message, at_step: cursor }, recording)
    const before = order[i - 1]
    if (before === undefined) return first
    // The previous step is the arrival of the previous message, and an arrival event has the name of its message.
    return { ...first, at_step: cursor + i, at_event: messageName(recording, before) as string }
  })
  return { parent: branch, action: action as ScenarioAction, later }
}
