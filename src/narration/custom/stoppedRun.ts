import { Kernel } from '../../engine/kernel/kernel.ts'
import type { World } from '../../engine/kernel/world.ts'
import type { Frame } from '../../engine/record/frame.ts'
import type { BlockedWorkExplanation } from '../../engine/run/protocol.ts'
import type { Scenario } from '../../engine/scenario/scenario.ts'
import { formatCountWithSeparators } from '../../engine/text/plural.ts'
import { MAX_CUSTOM_RUN_STEPS, MAX_RUN_TIME_AFTER_LAST_ACTION_s } from '../../protocols/custom/progress.ts'
import type { CustomNodeState } from '../../protocols/custom/state.ts'

/** Tells the user which limit ended a run that could have continued. */
export function explainWhichLimitEndedRun(
  end: World<CustomNodeState>,
  { until_ms }: Scenario,
): BlockedWorkExplanation[] {
  const { steps, hasPendingEvents, isCutOff } = progressOf(end)
  if (isCutOff) {
    const limit = formatCountWithSeparators(steps, 'step')
    const pending = hasPendingEvents ? '. The nodes still send messages or set timers' : ''
    return [{ says: [`The run was stopped after ${limit}, at the limit on computation for one run${pending}`] }]
  }
  if (!hasPendingEvents) return []
  if (steps >= MAX_CUSTOM_RUN_STEPS) {
    const limit = formatCountWithSeparators(MAX_CUSTOM_RUN_STEPS, 'step')
    return [{ says: [`The run was stopped at the limit of ${limit}. The nodes still send messages or set timers`] }]
  }
  if (until_ms !== undefined) return []
  return [
    {
      says: [
        `The run was stopped, because the nodes still send messages or set timers more than ${MAX_RUN_TIME_AFTER_LAST_ACTION_s} s after the last action`,
      ],
      remedy: { label: 'Continue the run', actions: [{ do: 'advance', seconds: 1 }] },
    },
  ]
}

/**
 * Returns how far a run got. `end` is the simulation kernel on the command line, and the last recorded frame on the
 * page.
 */
function progressOf(end: World<CustomNodeState>): { steps: number; hasPendingEvents: boolean; isCutOff: boolean } {
  if (end instanceof Kernel) return { steps: end.steps, hasPendingEvents: end.pending > 0, isCutOff: end.isCutOff }
  const { cursor, inFlight, timers, recording } = end as Frame<CustomNodeState>
  return { steps: cursor, hasPendingEvents: inFlight.length + timers.length > 0, isCutOff: recording.isCutOff === true }
}
