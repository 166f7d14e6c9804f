import { maxPendingEvents } from '../../engine/kernel/runLimit.ts'
import { secondsToMicroseconds } from '../../engine/kernel/time.ts'
import type { World } from '../../engine/kernel/world.ts'
import type { Protocol } from '../../engine/run/protocol.ts'
import { UserCodeError } from '../../engine/scenario/userCodeError.ts'
import { formatCountWithSeparators } from '../../engine/text/plural.ts'
import { isCustomTimerIdle } from './finalState.ts'
import { checkCustomInvariants } from './properties.ts'
import { CUSTOM_PROTOCOL_LIMITS } from './runtime/limits.ts'
import type { ProtocolModule } from './runtime/types.ts'
import type { CustomCommand, CustomNodeState } from './state.ts'

/**
 * A protocol with a periodic timer never runs out of events, so a run continues only this long after the last action.
 */
export const MAX_RUN_TIME_AFTER_LAST_ACTION_s = 5
/**
 * A run may exceed `MAX_RUN_TIME_AFTER_LAST_ACTION_s` until it has this many steps, so that slow timers still get to
 * fire.
 */
const MIN_STEPS_BEFORE_STOPPING = 200
/** Ends a run in which little or no simulated time passes, such as that of a node that keeps messaging itself. */
export const MAX_CUSTOM_RUN_STEPS = 10_000
/**
 * A run that has used up its work limit stops at the next multiple of this many steps. The measured work can differ
 * slightly between a browser and Node.js, and the rounding makes both stop at the same step.
 */
const CUT_OFF_INTERVAL_STEPS = 50

/** A user's protocol may run forever. These limits end its run. */
export const customProtocolRunLimits: NonNullable<Protocol<CustomNodeState, never, never, CustomCommand>['progress']> =
  {
    isTimerIdle: isCustomTimerIdle,
    maxSteps: MAX_CUSTOM_RUN_STEPS,
    shouldStopWaiting: ({ steps }, waited_us) =>
      steps >= MIN_STEPS_BEFORE_STOPPING && waited_us >= secondsToMicroseconds(MAX_RUN_TIME_AFTER_LAST_ACTION_s),
  }

/** Measures the computation that the user's handlers and invariants do in one run, and decides when to stop the run. */
export function createProtocolComputeLimiter(module: ProtocolModule) {
  let [handlerWork, invariantWork, checkedJson] = [0, 0, '']
  return {
    addHandlerWork(work: number): void {
      handlerWork += work
    },
    mustCutOff(world: World<CustomNodeState>, pendingEvents: number, steps: number): boolean {
      const { statesJson, work } = checkCustomInvariants(module, world)
      if (statesJson !== checkedJson) invariantWork += work
      checkedJson = statesJson
      const isWorkUsedUp = Math.max(handlerWork, invariantWork) > CUSTOM_PROTOCOL_LIMITS.workPerRun
      // Allow twice as many events as one handler can create, because the network may duplicate each message.
      const isQueueFull =
        pendingEvents + 2 * CUSTOM_PROTOCOL_LIMITS.effectsPerCall > maxPendingEvents(module.nodes.length)
      if (isQueueFull || (isWorkUsedUp && pendingEvents > MAX_CUSTOM_RUN_STEPS))
        throw messageStormError(module, pendingEvents)
      return isWorkUsedUp && steps % CUT_OFF_INTERVAL_STEPS === 0
    },
  }
}

const messageStormError = ({ handlers }: ProtocolModule, pendingEvents: number) =>
  new UserCodeError(
    `The nodes send messages faster than they receive them: ${formatCountWithSeparators(pendingEvents, 'message or timer is', 'messages and timers are')} pending. Look for a handler that answers every message with several messages, such as a broadcast.`,
    { line: handlers.onMessage?.from },
  )
