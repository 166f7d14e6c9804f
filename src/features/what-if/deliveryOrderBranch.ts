import type { MessageId } from '../../engine/kernel/instruction.ts'
import { withEventNames } from '../../engine/run/realignActions.ts'
import { stableNameOfMessage } from '../../engine/run/stableNamesOfSteps.ts'
import type { ScenarioAction } from '../../engine/scenario/scenario.ts'
import type { BranchDefinition } from '../../store/session/branchTree.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'

/**
 * Describes a new branch that forks at the current step and delivers the in-flight messages in the given order, one per
 * step.
 */
export function defineBranchWithDeliveryOrder(
  { branch, cursor, recording }: Pick<LoadedRun, 'branch' | 'cursor' | 'recording'>,
  order: readonly MessageId[],
): BranchDefinition {
  const [action, ...later] = order.map((message, i): ScenarioAction => {
    const first = withEventNames({ do: 'deliver', message, at_step: cursor }, recording)
    const before = order[i - 1]
    if (before === undefined) return first
    // `at_event` names the event after which this action runs. That event is the arrival of the previous message, and
    // it has the same name as that message.
    return { ...first, at_step: cursor + i, at_event: stableNameOfMessage(recording, before) as string }
  })
  return { parent: branch, action: action as ScenarioAction, later }
}
