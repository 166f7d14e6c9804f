import { type Microseconds, millisecondsToMicroseconds } from '../../engine/kernel/time.ts'
import { isMessageAction } from '../../engine/run/commonActions.ts'
import { withEventNames } from '../../engine/run/realignActions.ts'
import { ScenarioRun } from '../../engine/run/run.ts'
import { attachEventTraceToRun } from '../../engine/run/runTrace.ts'
import { type EventTraceOfRun, stableNamesOfMessages, stableNamesOfSteps } from '../../engine/run/stableNamesOfSteps.ts'
import { validateScenario } from '../../engine/scenario/parse.ts'
import {
  type Scenario,
  type ScenarioAction,
  toScenarioDocument,
  withScenarioFiles,
} from '../../engine/scenario/scenario.ts'
import { findActionsAddedByUser } from '../story/finishedRun.ts'
import type { AnyProtocol, FinishedRun, RunChange } from '../story/labStory.ts'
import { FAULT_ACTIONS, RECOVERY_ACTIONS } from './faultActions.ts'
import { findCounterpart, listOriginsOfSteps, type NamedEvent } from './findCounterpart.ts'

/** A computation that yields after each simulated step, so that its caller can pause it or give up. */
export type Simulating<Result> = Generator<void, Result>

/** Returns the scenario with the original values of some settings. Returns undefined if that scenario is invalid. */
export function withoutSettings(
  protocol: AnyProtocol,
  { scenario, originalScenario: original = scenario }: FinishedRun,
  paths: readonly string[],
): Scenario | undefined {
  const revert = (now: unknown, before: unknown, fields: readonly string[]) => ({
    ...Object.fromEntries(Object.entries(now as object).filter(([field]) => !fields.includes(field))),
    ...Object.fromEntries(Object.entries(before as object).filter(([field]) => fields.includes(field))),
  })
  const configFields = paths.flatMap((path) => /^config\.(.*)/.exec(path)?.[1] ?? [])
  const document = {
    ...revert(toScenarioDocument(scenario), original, paths),
    config: revert(scenario.config, original.config, configFields),
  }
  // A change of settings may have adapted the lesson's actions, such as the groups of a partition.
  const added = findActionsAddedByUser(scenario, original)
  const unmatched = [...original.actions]
  const unadapted = scenario.actions.map((action, i) => {
    const match = added.has(i) || action.at_step !== undefined ? -1 : unmatched.findIndex((old) => old.do === action.do)
    return match < 0 ? action : unmatched.splice(match, 1)[0]
  })
  for (const actions of [scenario.actions, unadapted]) {
    const checked = validateScenario({ ...document, actions }, { [scenario.lab]: protocol.format })
    if (checked.ok) return withScenarioFiles(checked.scenario, { ...original.files, ...scenario.files })
  }
  return undefined
}

export interface ReducedScenario {
  readonly scenario: Scenario
  /** The index that each action has in the full run. */
  readonly actionIds: readonly number[]
}

/**
 * Returns the scenario of a run without some of its changes, or undefined if that scenario is invalid. A removal shifts
 * the numbers of later steps and messages, so each later action is placed again, by the names in the full run.
 */
export function* removeChanges(
  protocol: AnyProtocol,
  run: FinishedRun,
  changes: readonly RunChange[],
): Simulating<ReducedScenario | undefined> {
  const settings = changes.flatMap((change) => change.settings ?? [])
  const source = settings.length > 0 ? withoutSettings(protocol, run, settings) : run.scenario
  if (source === undefined) return undefined
  const removed = new Set(changes.map(({ actionIndex }) => actionIndex ?? -1))
  const firstShiftedStep = Math.min(...changes.map(({ step }) => step?.index ?? 0))
  const kept = [...source.actions.entries()]
    .filter(([index]) => !removed.has(index))
    .flatMap(([index, action]) =>
      withoutOrphanedRecovery(run, action, index, removed).map((one) => [index, one] as const),
    )
    .map(([index, action]) => [index, withStepOfMessageAction(run, action, index, firstShiftedStep)] as const)
  const isShifted = ({ at_step }: ScenarioAction) => at_step !== undefined && at_step >= firstShiftedStep - 1
  const placed = new Map(kept.filter(([, action]) => !isShifted(action)))
  const listPlaced = () =>
    inOrderOfTime(
      kept.flatMap(([index]) => {
        const action = placed.get(index)
        return action ? { index, action } : []
      }),
    )
  const withPlacedActions = (): Scenario => ({
    ...source,
    actions: listPlaced().map(({ action }) => action),
    // The author's headlines and expectations were written for the full run.
    expect: [],
    ...(source.beats && { changed_at_step: Math.min(source.changed_at_step ?? Infinity, firstShiftedStep) }),
  })
  const waiting = kept.filter(([, action]) => isShifted(action))
  waiting.sort(([, a], [, b]) => Number(a.at_step) - Number(b.at_step))
  let earliest = 0
  for (let next = waiting.shift(); next !== undefined; next = waiting.shift()) {
    const [index, action] = next
    const moved = placeAction(protocol, action, run, removed, yield* traceRun(protocol, withPlacedActions()), earliest)
    if (moved === undefined) continue
    placed.set(index, moved)
    if (moved.at_step === undefined) continue
    const step = moved.at_step
    // A fault that keeps its time can overtake other actions. Their steps and messages must then be found again.
    const overtaken = kept.filter(([other, old]) => isShifted(old) && Number(placed.get(other)?.at_step) > step)
    for (const [other] of overtaken) placed.delete(other)
    waiting.unshift(...overtaken)
    earliest = step + 1
  }
  return { scenario: withPlacedActions(), actionIds: listPlaced().map(({ index }) => index) }
}

/** Scripted actions run in list order, so a fault that `placeAtTime` has made scripted must precede the later ones. */
function inOrderOfTime<Entry extends { readonly action: ScenarioAction }>(entries: readonly Entry[]): Entry[] {
  const scriptedTimeOf = ({ action }: Entry) => (action.at_step === undefined ? action.at_ms : undefined)
  const ordered: Entry[] = []
  for (const entry of entries) {
    const at_ms = scriptedTimeOf(entry) ?? Infinity
    const later = ordered.findIndex((other) => (scriptedTimeOf(other) ?? 0) > at_ms)
    ordered.splice(later < 0 ? ordered.length : later, 0, entry)
  }
  return ordered
}

/**
 * A scenario cannot recover a node that has not crashed, so a recovery goes with its crash. A script still waits until
 * the time of that recovery.
 */
function withoutOrphanedRecovery(
  { scenario, recording: { steps } }: FinishedRun,
  action: ScenarioAction,
  index: number,
  removed: ReadonlySet<number>,
): ScenarioAction[] {
  const { node, at_step, at_ms } = action
  if (action.do !== 'recover' || node === 'all') return [action]
  const end = steps.find((step) => step.action === index)?.index
  const crash = steps.slice(0, end).findLast((step) => step.kind === 'crash' && step.node === node)
  // A crash that found the node already down takes effect once the other crash is removed.
  const hasSpareCrash = scenario.actions.some(
    (other, i) => other.do === 'crash' && other.node === node && steps.every((step) => step.action !== i),
  )
  if (hasSpareCrash || !removed.has(crash?.action ?? Number.NaN)) return [action]
  return at_step === undefined && at_ms !== undefined ? [{ do: 'advance', seconds: 0, at_ms } as ScenarioAction] : []
}

/** A scripted action names its message by a number, which a removal shifts. With a step, the action is placed again. */
function withStepOfMessageAction(
  { recording }: FinishedRun,
  action: ScenarioAction,
  index: number,
  firstShiftedStep: number,
): ScenarioAction {
  if (!isMessageAction(action) || action.at_step !== undefined) return action
  const step = recording.steps.find((one) => one.action === index)
  return step && step.index > firstShiftedStep ? { ...action, at_step: step.index - 1 } : action
}

interface TimedTrace extends EventTraceOfRun {
  /** The time of each step, starting with step 1. */
  readonly times_us: readonly Microseconds[]
}

function* traceRun(protocol: AnyProtocol, scenario: Scenario): Simulating<TimedTrace> {
  const run = new ScenarioRun(protocol, scenario)
  const trace = attachEventTraceToRun(run)
  const times_us: Microseconds[] = []
  while (run.step()) {
    times_us.push(run.kernel.now_us)
    yield
  }
  return { steps: trace.steps, messages: trace.messages, times_us }
}

function nameEvents(protocol: AnyProtocol, trace: TimedTrace): Record<'steps' | 'messages', NamedEvent[]> {
  const [stepNames, messageNames] = [stableNamesOfSteps(trace), stableNamesOfMessages(trace)]
  const origins = listOriginsOfSteps(trace)
  return {
    steps: trace.steps.map(({ kind, input }, i) => ({
      name: stepNames[i] ?? '',
      time_us: trace.times_us[i] ?? 0,
      origin: origins[i],
      getLabel: () => (kind === 'message' || kind === 'lost' ? protocol.label(input) : undefined),
    })),
    messages: trace.messages.map(({ message, sentStep }, i) => ({
      name: messageNames[i] ?? '',
      time_us: trace.times_us[sentStep - 1] ?? 0,
      origin: origins[sentStep - 1],
      getLabel: () => protocol.label(message),
    })),
  }
}

/**
 * Places an action of the full run in another run, so that the two runs differ only in the removed change.
 *
 * - An action on a message stays with that message, and is left out if the message is no longer sent.
 * - Any other fault or recovery keeps its virtual time.
 * - A request follows the same event, or else keeps its virtual time.
 */
function placeAction(
  protocol: AnyProtocol,
  action: ScenarioAction,
  { recording }: FinishedRun,
  removed: ReadonlySet<number>,
  trace: TimedTrace,
  earliest: number,
): ScenarioAction | undefined {
  let anchor = Number(action.at_step)
  while (removed.has(recording.step(anchor)?.action ?? Number.NaN)) anchor--
  const { steps, messages } = recording
  const full = nameEvents(protocol, { steps, messages, times_us: steps.map(({ time_us }) => time_us) })
  const shortened = nameEvents(protocol, trace)
  // An event that a removed request has caused is gone, although an equal request may cause one that looks the same.
  let origin = recording.step(anchor)
  while (origin?.causedBy && origin.kind !== 'timer') origin = recording.step(origin.causedBy)
  const isGone = origin?.kind === 'command' && removed.has(origin.action ?? Number.NaN)
  const found = isGone ? 0 : findCounterpart(full.steps, anchor - 1, shortened.steps) + 1
  const time_us = recording.step(anchor)?.time_us ?? 0
  const sameTime = trace.times_us.findLastIndex((other_us) => other_us <= time_us) + 1
  if (!isMessageAction(action) && (FAULT_ACTIONS.has(action.do) || RECOVERY_ACTIONS.has(action.do))) {
    const at_ms = (recording.step(Number(action.at_step) + 1)?.time_us ?? time_us) / 1_000
    return placeAtTime(action, at_ms, Math.max(found, earliest), trace)
  }
  // Waiting always follows the end of the run.
  const wanted = action.do === 'advance' ? trace.steps.length : found > 0 || anchor === 0 ? found : sameTime
  let at_step = Math.min(Math.max(wanted, earliest), trace.steps.length)
  // An action that waited for all messages waits for them here too. Otherwise a read could overtake the write before it.
  const isQuiet = (sent: TimedTrace['messages'], step: number) =>
    sent.every(({ sentStep, endStep }) => sentStep > step || endStep <= step)
  if (anchor > 0 && isQuiet(messages, Number(action.at_step)))
    while (at_step < trace.steps.length && !isQuiet(trace.messages, at_step)) at_step++
  const { at_ms: _, ...untimed } = action
  if (!isMessageAction(untimed)) return withEventNames({ ...untimed, at_step }, trace)
  const position = messages.findIndex(({ id }) => id === untimed.message)
  const message = trace.messages[findCounterpart(full.messages, position, shortened.messages)]
  if (message === undefined || message.endStep === message.sentStep) return undefined
  const stepInFlight = Math.max(message.sentStep, Math.min(at_step, message.endStep - 1))
  return withEventNames({ ...untimed, at_step: stepInFlight, message: message.id }, trace)
}

/** @param preferredStep the step that the action should follow, if several steps have its time. */
function placeAtTime(action: ScenarioAction, at_ms: number, preferredStep: number, trace: TimedTrace): ScenarioAction {
  const time_us = millisecondsToMicroseconds(at_ms)
  const before = trace.times_us.findLastIndex((other_us) => other_us < time_us) + 1
  const upTo = trace.times_us.findLastIndex((other_us) => other_us <= time_us) + 1
  if (before === trace.steps.length && before > 0) {
    // Only a scripted action keeps the timers running after the run would have ended.
    const { at_step: _, at_event: __, ...scripted } = action
    return { ...scripted, at_ms }
  }
  return withEventNames({ ...action, at_ms, at_step: Math.min(Math.max(preferredStep, before), upTo) }, trace)
}
