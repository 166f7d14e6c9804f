import { type PropertyVerdict, VERDICT_NOT_APPLICABLE } from '../checker/property.ts'
import type { KernelObserver, StepEvent } from '../kernel/observer.ts'
import type { UserOperation, World } from '../kernel/world.ts'
import { produceNextState } from '../record/draft.ts'
import type { Scenario } from '../scenario/scenario.ts'
import type { InvariantMonitor } from './invariantMonitor.ts'
import { type Protocol, propertySuiteOf } from './protocol.ts'
import { ScenarioRun } from './run.ts'
import {
  type InvariantViolation,
  isViolation,
  listViolations,
  shouldTrackViolations,
  type ViolationTrackingOptions,
} from './violations.ts'

/** Finds the first violation of each invariant in a run that is not recorded. */
export interface ViolationTracker<S> {
  /**
   * If present, the observer must use this function as its `handle` hook. It runs handlers on copies, because the
   * incremental checker requires that states are never mutated in place.
   */
  readonly handle?: KernelObserver<S>['handle']
  /** Wraps an observer so that it also reports to the tracker. Attach the result before the first step. */
  observe(observer: KernelObserver<S>): KernelObserver<S>
  /** Call when the run has ended, with its final verdicts. */
  readonly violations: (verdicts: readonly PropertyVerdict[]) => InvariantViolation[] | null
}

/**
 * Creates a tracker that checks each invariant with the cheapest method available.
 *
 * The first choice is the invariant's own monitor. Without a monitor, an invariant that stays violated once it is
 * violated is checked only at the end of the run. Any other invariant is checked after each step, with the suite's
 * incremental checker if there is one.
 */
export function createViolationTracker<S, M, T, C>(
  protocol: Protocol<S, M, T, C>,
  scenario: Scenario,
  run: ScenarioRun<S, M, T, C>,
  options: ViolationTrackingOptions,
): ViolationTracker<S> {
  const { kernel } = run
  if (!shouldTrackViolations(options, kernel.addresses.length))
    return { observe: (observer) => observer, violations: () => null }
  const suite = propertySuiteOf(protocol, scenario)
  const firstSteps = new Map<string, number>()
  const monitors = new Map<string, InvariantMonitor>()
  /** The invariants without a monitor, with their positions in the suite. */
  const unmonitored = new Map<string, number>()
  const available = protocol.checking?.monitors?.(kernel) ?? {}
  // A suite may cache its results per world object. Check a separate view of the kernel, so that the final check does
  // not get these initial results from the cache.
  const initial = suite.check(viewOf(kernel))
  for (const [index, { name, kind, isViolationPermanent }] of suite.properties.entries()) {
    if (kind !== 'always' || initial[index] === VERDICT_NOT_APPLICABLE) continue
    const monitor = available[name]
    if (isViolation(initial[index])) firstSteps.set(name, 0)
    else if (monitor !== undefined) monitors.set(name, monitor)
    else if (!isViolationPermanent) unmonitored.set(name, index)
  }
  const incrementalChecker = unmonitored.size > 0 ? suite.createIncrementalChecker?.(kernel) : undefined
  let event: StepEvent | undefined
  let returned: UserOperation[] = []

  function report(name: string, step: number): void {
    firstSteps.set(name, step)
    monitors.delete(name)
    unmonitored.delete(name)
  }

  function checkStep({ node, input }: StepEvent): void {
    for (const [name, monitor] of monitors) {
      const isViolated =
        (node !== null && monitor.afterStep?.(node, input)) ||
        returned.some((operation) => monitor.afterReturn?.(operation))
      if (isViolated) report(name, kernel.steps)
    }
    if (returned.length > 0) returned = []
    if (unmonitored.size === 0 || run.hasMoreSimultaneousCrashes) return
    const verdicts = incrementalChecker?.verdicts()
    for (const [name, index] of unmonitored) {
      if (isViolation(verdicts?.[index] ?? suite.checkProperty(kernel, name))) report(name, kernel.steps)
    }
  }

  return {
    ...(incrementalChecker && { handle: (_node, state, handler) => produceNextState(state, handler) }),
    observe: (observer) => ({
      ...observer,
      stepBegins(begun) {
        event = begun
        observer.stepBegins(begun)
      },
      sent(id, from, to, message, dueAt, copyOf, lost) {
        observer.sent(id, from, to, message, dueAt, copyOf, lost)
        if (dueAt === undefined) return
        incrementalChecker?.sent(message)
        for (const [name, monitor] of monitors) {
          if (monitor.onSend?.(message, from, to)) report(name, kernel.steps + 1)
        }
      },
      ended(id, lost) {
        observer.ended(id, lost)
        incrementalChecker?.ended(event?.input)
      },
      operationChanged(operation) {
        observer.operationChanged(operation)
        if (operation.returned_us !== undefined) returned.push(operation)
      },
      stepEnds() {
        observer.stepEnds()
        checkStep(event as StepEvent)
      },
    }),
    violations: (verdicts) =>
      listViolations(
        suite.properties,
        ({ name }, index) =>
          firstSteps.get(name) ??
          (isViolation(verdicts[index]) ? locatePermanentViolation(protocol, scenario, name, kernel.steps) : undefined),
      ),
  }
}

/** Returns the same world as a different object, so that results cached for one object do not apply to the other. */
function viewOf<S>(world: World<S>): World<S> {
  const { operations, networkPartition } = world
  return {
    ...world,
    operations,
    networkPartition,
    state: (address) => world.state(address),
    status: (address) => world.status(address),
    messagesInFlight: (node) => world.messagesInFlight(node),
  }
}

/**
 * To find the step at which a violation began, each replay of the run checks this many evenly spaced steps. The next
 * replay searches only between two of these steps.
 */
const CHECKS_PER_REPLAY = 16

/**
 * Finds the first step at which a property is violated, by replaying the run several times. It assumes that the
 * property stays violated from that step until `lastStep`.
 */
function locatePermanentViolation<S, M, T, C>(
  protocol: Protocol<S, M, T, C>,
  scenario: Scenario,
  property: string,
  lastStep: number,
): number {
  let clean = 0
  let violated = lastStep
  while (violated - clean > 1) {
    const replay = new ScenarioRun(protocol, scenario)
    const stride = Math.ceil((violated - clean) / CHECKS_PER_REPLAY)
    for (let step = clean + stride; step < violated; step += stride) {
      replay.toEnd(step)
      if (isViolation(propertySuiteOf(protocol, scenario).checkProperty(replay.kernel, property))) violated = step
      else clean = step
    }
  }
  return violated
}
