import { Kernel } from '../../engine/kernel/kernel.ts'
import { maxPendingEvents } from '../../engine/kernel/runLimit.ts'
import { fromSeconds } from '../../engine/kernel/time.ts'
import type { World } from '../../engine/kernel/world.ts'
import type { Frame } from '../../engine/record/frame.ts'
import type { Protocol, StuckWork } from '../../engine/run/protocol.ts'
import type { Scenario } from '../../engine/scenario/scenario.ts'
import { UserCodeError } from '../../engine/scenario/userCodeError.ts'
import { formatCountWithSeparators } from '../../engine/text/plural.ts'
import { checkCustomInvariants } from './properties.ts'
import { PROTOCOL_LIMITS } from './runtime/limits.ts'
import type { ProtocolModule } from './runtime/types.ts'
import type { CustomCommand, CustomNodeState } from './state.ts'

/** A periodic timer never lets a run settle, so the run waits only this long after an action. */
const MAX_WAIT_s = 5
/** A short run keeps waiting, so that a protocol with slow timers still reaches its end. */
const MIN_STEPS_BEFORE_STOPPING = 200
/** Ends a run in which little or no simulated time passes, such as that of a node that keeps messaging itself. */
const MAX_STEPS = 10_000
/** The counted work can differ slightly between a browser and Node.js. Rounding up lets both stop at the same step. */
const CUT_OFF_INTERVAL_STEPS = 50

/** A user's protocol may run forever. These limits end its run and tell the user why. */
export const customProgress: NonNullable<Protocol<CustomNodeState, never, never, CustomCommand>['progress']> = {
  maxSteps: MAX_STEPS,
  shouldStopWaiting: ({ steps }, waited_us) =>
    steps >= MIN_STEPS_BEFORE_STOPPING && waited_us >= fromSeconds(MAX_WAIT_s),
  stuck: explainStoppedRun,
}

/** Counts the work of one run's handlers and invariants. The counts are the same in every driver. */
export function createCustomRunLimit(module: ProtocolModule) {
  let [handlerWork, invariantWork, checkedJson] = [0, 0, '']
  return {
    addHandlerWork(work: number): void {
      handlerWork += work
    },
    mustCutOff(world: World<CustomNodeState>, pendingEvents: number, steps: number): boolean {
      const { statesJson, work } = checkCustomInvariants(module, world)
      if (statesJson !== checkedJson) invariantWork += work
      checkedJson = statesJson
      const isWorkUsedUp = Math.max(handlerWork, invariantWork) > PROTOCOL_LIMITS.workPerRun
      // The network may duplicate each message of the next step.
      const isQueueFull = pendingEvents + 2 * PROTOCOL_LIMITS.effectsPerCall > maxPendingEvents(module.nodes.length)
      if (isQueueFull || (isWorkUsedUp && pendingEvents > MAX_STEPS)) throw messageStormError(module, pendingEvents)
      return isWorkUsedUp && steps % CUT_OFF_INTERVAL_STEPS === 0
    },
  }
}

const messageStormError = ({ handlers }: ProtocolModule, pendingEvents: number) =>
  new UserCodeError(
    `The nodes send messages faster than they receive them: ${formatCountWithSeparators(pendingEvents, 'message or timer is', 'messages and timers are')} pending. Look for a handler that answers every message with several messages, such as a broadcast.`,
    { line: handlers.onMessage?.from },
  )

function explainStoppedRun(end: World<CustomNodeState>, { until_ms }: Scenario): StuckWork[] {
  const { steps, hasPendingEvents, isCutOff } = progressOf(end)
  if (isCutOff) {
    const limit = formatCountWithSeparators(steps, 'step')
    const pending = hasPendingEvents ? '. The nodes still send messages or set timers' : ''
    return [{ says: [`The run was stopped after ${limit}, at the limit on computation for one run${pending}`] }]
  }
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
function progressOf(end: World<CustomNodeState>): { steps: number; hasPendingEvents: boolean; isCutOff: boolean } {
  if (end instanceof Kernel) return { steps: end.steps, hasPendingEvents: end.pending > 0, isCutOff: end.isCutOff }
  const { cursor, inFlight, timers, recording } = end as Frame<CustomNodeState>
  return { steps: cursor, hasPendingEvents: inFlight.length + timers.length > 0, isCutOff: recording.isCutOff === true }
}
