import { Kernel } from '../../engine/kernel/kernel.ts'
import { fromSeconds } from '../../engine/kernel/time.ts'
import type { World } from '../../engine/kernel/world.ts'
import type { Frame } from '../../engine/record/frame.ts'
import type { Protocol, StuckWork } from '../../engine/run/protocol.ts'
import type { Scenario } from '../../engine/scenario/scenario.ts'
import { formatCountWithSeparators } from '../../engine/text/plural.ts'
import type { CustomCommand, CustomNodeState } from './state.ts'

/** A periodic timer never lets a run settle, so the run waits only this long after an action. */
const MAX_WAIT_s = 5
/** A short run keeps waiting, so that a protocol with slow timers still reaches its end. */
const MIN_STEPS_BEFORE_STOPPING = 200
/** Ends a run in which little or no simulated time passes, such as that of a node that keeps messaging itself. */
const MAX_STEPS = 10_000

/** A user's protocol may run forever. These limits end its run and tell the user why. */
export const customProgress: NonNullable<Protocol<CustomNodeState, never, never, CustomCommand>['progress']> = {
  maxSteps: MAX_STEPS,
  shouldStopWaiting: ({ steps }, waited_us) =>
    steps >= MIN_STEPS_BEFORE_STOPPING && waited_us >= fromSeconds(MAX_WAIT_s),
  stuck: explainStoppedRun,
}

function explainStoppedRun(end: World<CustomNodeState>, { until_ms }: Scenario): StuckWork[] {
  const { steps, hasPendingEvents } = progressOf(end)
  if (!hasPendingEvents) return []
  if (steps >= MAX_STEPS) {
    const limit = formatCountWithSeparators(MAX_STEPS, 'step')
    return [{ says: [`The run was stopped at the limit of ${limit}. The nodes still send messages or set timers`] }]
  }
  if (until_ms !== undefined) return []
  return [
    {
      says: [
        `The run was stopped, because the nodes still send messages or set timers more than ${MAX_WAIT_s} s after the last action`,
      ],
      remedy: { label: 'Continue the run', actions: [{ do: 'advance', seconds: 1 }] },
    },
  ]
}

/** The command line passes the kernel, and the page passes the last frame of the recording. */
function progressOf(end: World<CustomNodeState>): { steps: number; hasPendingEvents: boolean } {
  if (end instanceof Kernel) return { steps: end.steps, hasPendingEvents: end.pending > 0 }
  const { cursor, inFlight, timers } = end as Frame<CustomNodeState>
  return { steps: cursor, hasPendingEvents: inFlight.length + timers.length > 0 }
}
