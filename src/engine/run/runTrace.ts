import type { MessageId } from '../kernel/instruction.ts'
import { type KernelObserver, noopObserver, type StepEvent } from '../kernel/observer.ts'
import type { Microseconds } from '../kernel/time.ts'
import type { Scenario } from '../scenario/scenario.ts'
import type { Protocol } from './protocol.ts'
import { ScenarioRun } from './run.ts'
import type { EventTraceOfRun, TracedMessage } from './stableNamesOfSteps.ts'

/**
 * Runs a scenario and returns its events and messages, without node states. This is enough to name the events, and
 * almost as fast as an unobserved run.
 */
export function runAndTraceEvents<S, M, T, C>(
  protocol: Protocol<S, M, T, C>,
  scenario: Scenario,
  maxSteps: number,
): EventTraceOfRun {
  const run = new ScenarioRun(protocol, scenario)
  const trace = attachEventTraceToRun(run)
  run.toEnd(maxSteps)
  return trace
}

/**
 * Returns a trace that grows as the caller advances the run. The run must not have started yet.
 *
 * @param timerSet Called for each new timer. Timers and messages take their numbers from the same counter.
 */
export function attachEventTraceToRun<S, M, T, C>(
  run: ScenarioRun<S, M, T, C>,
  timerSet?: KernelObserver<S>['timerSet'],
): EventTraceOfRun {
  const steps: StepEvent[] = []
  const messages = new Map<number, { -readonly [F in keyof TracedMessage]: TracedMessage[F] }>()
  const observer: KernelObserver<S> = {
    ...noopObserver(),
    ...(timerSet && { timerSet }),
    stepBegins: (event) => steps.push(event),
    sent(id, from, to, message, dueAt) {
      const sentStep = steps.length
      const endStep = dueAt === undefined ? sentStep : Number.POSITIVE_INFINITY
      messages.set(id, { id, from, to, message, sentStep, endStep })
    },
    ended(id) {
      const ended = messages.get(id)
      if (ended !== undefined) ended.endStep = steps.length
    },
  }
  run.kernel.attach(observer)
  return {
    steps,
    get messages() {
      return [...messages.values()]
    },
  }
}

/** Returns the final arrival time of each message that the scenario delays. Other messages are omitted. */
export function arrivalTimesOfDelayedMessages<S, M, T, C>(
  protocol: Protocol<S, M, T, C>,
  scenario: Scenario,
): ReadonlyMap<MessageId, Microseconds> {
  const arrivals = new Map<MessageId, Microseconds>()
  // Count the actions that can postpone a message, so that the run can stop after the last of them. On a FIFO channel,
  // this includes duplicating a message, because later messages must wait for the duplicate.
  const { fifo } = scenario.network
  const count = scenario.actions.filter((action) => action.do === 'delay' || (fifo && action.do === 'duplicate')).length
  if (count === 0) return arrivals
  const run = new ScenarioRun(protocol, scenario)
  const delaySteps = new Set<number>()
  const rescheduled = (id: MessageId, dueAt: Microseconds) => {
    arrivals.set(id, dueAt)
    delaySteps.add(run.kernel.steps)
  }
  run.kernel.attach({ ...noopObserver(), rescheduled })
  while (delaySteps.size < count && run.step());
  return arrivals
}
