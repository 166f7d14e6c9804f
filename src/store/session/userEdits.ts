import type { Microseconds } from '../../engine/kernel/time.ts'
import type { MessageRecord } from '../../engine/record/step.ts'
import { isAction, isMessageAction, messageNameOfAction } from '../../engine/run/commonActions.ts'
import { remapUserActionsByEventName, withEventNames } from '../../engine/run/realignActions.ts'
import { ScenarioRun } from '../../engine/run/run.ts'
import { attachEventTraceToRun, runAndTraceEvents } from '../../engine/run/runTrace.ts'
import type { ValidationFailure } from '../../engine/scenario/createExpectedGotError.ts'
import { validateScenario } from '../../engine/scenario/parse.ts'
import {
  markScenarioChangedAtStep,
  type Scenario,
  type ScenarioAction,
  toScenarioDocument,
  withScenarioFiles,
} from '../../engine/scenario/scenario.ts'
import { findById, maxOverItems, withoutItem, withoutItems } from '../../engine/text/collections.ts'
import { fillInSubjectsOfScenario } from '../../loading/fillInSubjects.ts'
import { notationOf } from '../../narration/notationOf.ts'
import type { AnyProtocol } from '../../narration/registry.ts'
import { scenarioFormats } from '../../narration/registry.ts'
import {
  areSameKeySteps,
  producesSameRun,
  serializeNotation,
  serializeRunParameters,
  withTitleDescribingEdits,
} from '../../narration/story/editDescription.ts'
import { isBuildScenarioName } from '../../narration/story/finishedRun.ts'
import { getCachedBuiltInScenario } from '../loading/builtInScenarios.ts'
import { isTaskReplayed } from '../presentedStop.ts'
import { validateChallengeActions } from './allowedMoves.ts'
import { actionsForNewBranch, BranchTree } from './branchTree.ts'
import { firstStepChangedByUser } from './firstStepChangedByUser.ts'
import { type LoadedRun, lastStepCausedByAction, type SessionSnapshot } from './openRun.ts'
import { isOwnSystem } from './ownSystem.ts'
import { placeGesture } from './placeGesture.ts'
import { findRemovedActionsOfUser, type RemovedActionsKind } from './removedActions.ts'

/**
 * Returns the actions of a built-in scenario. Each action with `at_step` also gets the name of the event at that step.
 * The name is looked up in the original run, because step numbers differ in an edited run.
 */
function scriptedActionsOf(protocol: AnyProtocol, original: Scenario | undefined): readonly ScenarioAction[] {
  if (original === undefined) return []
  const last = maxOverItems(original.actions, ({ at_step = -1 }) => at_step, -1)
  if (last < 0) return original.actions
  const run = runAndTraceEvents(protocol, original, last + 1)
  return original.actions.map((action) => (action.at_step === undefined ? action : withEventNames(action, run)))
}

/** Whether two actions are of the same kind and apply to the same message, or both apply to no message. */
const isEquivalentAction = (a: ScenarioAction, b: ScenarioAction): boolean =>
  a.do === b.do &&
  messageNameOfAction(a) === messageNameOfAction(b) &&
  (a.at_step === undefined) === (b.at_step === undefined)

const includesAction = (list: readonly ScenarioAction[], action: ScenarioAction): boolean =>
  list.some((item) => isEquivalentAction(item, action))

/**
 * Restores actions of the built-in scenario that an earlier edit removed. An edit removes an action, such as a drop, if
 * its message is no longer sent. The next edit may bring the message back, and the result should not depend on the
 * order of the edits.
 */
function restoreScriptedActions(scenario: Scenario, script: readonly ScenarioAction[]): Scenario {
  const userActions = scenario.actions.filter(
    (action) => action.at_step !== undefined && !includesAction(script, action),
  )
  // Restore a scenario's action only if it comes before all of the user's actions. A later one was removed on purpose:
  // a user's action starts a branch, and the branch discards the `at_step` actions after that point.
  const precedesUserActions = ({ at_step = 0 }: ScenarioAction) =>
    userActions.every((action) => (action.at_step ?? 0) > at_step)
  const actions = [...scenario.actions]
  let next = 0
  for (const one of script) {
    const found = actions.findIndex((action, i) => i >= next && isEquivalentAction(action, one))
    if (found >= 0) next = found + 1
    else if (isMessageAction(one) && precedesUserActions(one)) actions.splice(next++, 0, one)
  }
  return { ...scenario, actions }
}

/** The session state that results from a user's action or edit, or the errors that prevent the change. */
export type SessionChangeResult =
  | {
      readonly ok: true
      readonly next: SessionSnapshot
      /** Set if the change has removed actions or separated them from their events, which the user must be told. */
      readonly removedActions?: RemovedActionsKind
    }
  | ValidationFailure

export interface ActionPlacement {
  /** See `BranchDefinition`. */
  readonly scriptLength?: number | undefined
  /** The time that the clock of "Build your own" shows. By default, the time of the current step. */
  readonly time_us?: Microseconds
}

/**
 * Applies the user's actions after the current step. This normally creates a new branch. At the end of a branch or of
 * the user's own scenario, the actions are appended instead. "Build your own" has no branches at all.
 *
 * @param actions applied in order. Each waits until the previous action and the events that it caused have finished.
 * A list of only crashes, such as those of a rack, happens at one moment.
 * @param steps the number of steps that the first action takes. The last of these steps is shown.
 */
export function applyUserActions(
  opened: LoadedRun,
  actions: readonly ScenarioAction[],
  steps: number,
  { scriptLength, time_us = opened.frame.now_us }: ActionPlacement = {},
): SessionChangeResult {
  const { protocol, frame, cursor } = opened
  const [first, ...others] = actions
  if (first === undefined) return { ok: true, next: opened }
  const firstStep = Math.min(protocol.script?.uninterruptedSteps?.(opened.scenario) ?? 0, opened.recording.length)
  if (cursor < firstStep)
    return applyUserActions(
      { ...opened, cursor: firstStep, frame: opened.recording.frame(firstStep) },
      actions,
      steps,
      { scriptLength },
    )
  const refused = validateChallengeActions(opened, actions)
  if (refused.length > 0) return { ok: false, errors: refused }
  if (isAction(first, 'deliver') && opened.scenario.network.fifo && hasEarlierMessageInChannel(opened, first.message))
    return {
      ok: false,
      errors: [{ path: '', text: 'The channel is FIFO, so its earlier messages must arrive first.' }],
    }
  const preconditionErrors = protocol.script?.checkPreconditions?.(first, frame) ?? []
  const areSimultaneous = actions.every((action) => action.do === 'crash')
  if (isAtEndOfScenario(opened) || isOwnSystem(opened)) {
    if (preconditionErrors.length > 0) return { ok: false, errors: preconditionErrors }
    if (isOwnSystem(opened)) return addGesture(opened, actions, steps, time_us)
    const added = actions.map((action, i) => (i === 0 || areSimultaneous ? scheduleAtEnd(action, opened) : action))
    return applyScenarioEdit(
      opened,
      (old) => ({ ...old, actions: [...old.actions, ...added] }),
      cursor + steps,
      cursor + 1,
    )
  }
  const extendsBranch = isAtEndOfBranch(opened)
  const { scenario } = opened.tree.branch(opened.branch)
  const placed = withEventNames({ ...first, at_step: cursor }, opened.recording)
  // Validate the action as if it were in a scenario file, and run the parsed version, which includes defaults.
  const checked = validateAction(
    scenario,
    extendsBranch ? scenario.actions : actionsForNewBranch(scenario, placed),
    placed,
  )
  if (!checked.ok) return checked
  if (preconditionErrors.length > 0) return { ok: false, errors: preconditionErrors }
  const { action } = checked
  const branch = extendsBranch ? opened.branch : opened.tree.branches.length
  const tree = extendsBranch
    ? opened.tree.extend(branch, [action])
    : opened.tree.addBranch({ parent: opened.branch, action, ...(scriptLength !== undefined && { scriptLength }) })
  const next = { ...toSessionSnapshot(opened), tree, branch, cursor: cursor + steps }
  return others.length === 0 ? { ok: true, next } : appendToBranch(next, others, areSimultaneous)
}

function addGesture(
  opened: LoadedRun,
  actions: readonly ScenarioAction[],
  steps: number,
  time_us: Microseconds,
): SessionChangeResult {
  const { protocol, recording, cursor } = opened
  const { keptCount, added, removesGestures, lastStep } = placeGesture(opened, actions, steps, time_us)
  const append = (old: Scenario) => ({ ...old, actions: [...old.actions.slice(0, keptCount), ...added] })
  const result = applyScenarioEdit(opened, append, lastStep, cursor + 1)
  if (!result.ok) return result
  // The earlier steps are not recorded again, so the figure never shows an earlier moment in between.
  const next = { ...result.next, tree: BranchTree.continuing(protocol, result.next.scenario, { recording, cursor }) }
  return { ok: true, next, ...(removesGestures && { removedActions: 'later' }) }
}

/** Comparator that sorts messages in flight into the order in which they will arrive. */
export const compareMessageArrival = (a: MessageRecord, b: MessageRecord): number =>
  (a.dueAt_us ?? 0) - (b.dueAt_us ?? 0) || a.id - b.id

function hasEarlierMessageInChannel({ frame }: LoadedRun, messageId: number): boolean {
  const message = findById(frame.inFlight, messageId)
  if (message === undefined) return false
  return frame.inFlight.some(
    (other) => other.from === message.from && other.to === message.to && compareMessageArrival(other, message) < 0,
  )
}

/**
 * Appends actions to a branch. Each action is placed at the step where the previous action and the events that it
 * caused have finished, unless the actions are simultaneous.
 */
function appendToBranch(
  next: SessionSnapshot,
  actions: readonly ScenarioAction[],
  areSimultaneous: boolean,
): SessionChangeResult {
  const { protocol, branch } = next
  let { tree } = next
  const { scenario } = tree.branch(branch)
  const run = new ScenarioRun(protocol, scenario)
  const outline = attachEventTraceToRun(run)
  run.toEnd((scenario.actions.at(-1)?.at_step ?? 0) + 1)
  for (const action of actions) {
    while (!areSimultaneous && !run.isSettled && run.step());
    const placed = withEventNames({ ...action, at_step: run.kernel.steps }, outline)
    const before = tree.branch(branch).scenario.actions
    const checked = validateAction(scenario, before, placed)
    if (!checked.ok) return checked
    const errors = protocol.script?.checkPreconditions?.(placed, run.kernel) ?? []
    if (errors.length > 0) return { ok: false, errors }
    run.add(checked.action, before.length)
    run.step()
    tree = tree.extend(branch, [checked.action])
  }
  return { ok: true, next: { ...next, tree } }
}

/** Validates an action in the context of the actions before it, and returns it with defaults filled in. */
function validateAction(
  scenario: Scenario,
  before: readonly ScenarioAction[],
  action: ScenarioAction,
): { ok: true; action: ScenarioAction } | ValidationFailure {
  const actions = [...withoutItem(before, action), action]
  const checked = validateScenario({ ...toScenarioDocument(scenario), actions }, scenarioFormats)
  return checked.ok ? { ok: true, action: checked.scenario.actions.at(-1) as ScenarioAction } : checked
}

/**
 * Turns the current branch into the user's own scenario and applies `change` to it. User actions stay attached to their
 * events and messages, even if the step and message numbers change.
 *
 * @param cursor the step to show. Defaults to the current step number.
 * @param changedAtStep the first step that the change can affect.
 */
export function applyScenarioEdit(
  opened: LoadedRun,
  change: (scenario: Scenario) => Scenario,
  cursor = opened.cursor,
  changedAtStep = 0,
): SessionChangeResult {
  const { protocol, recording, tree, branch, source } = opened
  const shown = tree.branch(branch).scenario
  const actions = shown.actions.map((action) =>
    action.at_step === undefined || action.at_event !== undefined ? action : withEventNames(action, recording),
  )
  const script = scriptedActionsOf(protocol, getCachedBuiltInScenario(source.builtIn ?? shown.basedOn))
  const before = markScenarioChangedAtStep(
    restoreScriptedActions({ ...shown, actions }, script),
    firstStepChangedByUser(opened),
  )
  const origin = isBuildScenarioName(source.builtIn) && { basedOn: source.builtIn }
  const changed = noteChangeOfRun(before, { ...change(before), ...origin }, changedAtStep)
  const checked = validateScenario(toScenarioDocument(changed), scenarioFormats)
  if (!checked.ok) return checked
  const {
    scenario: placed,
    strays,
    firstMisplaced,
  } = remapUserActionsByEventName(
    protocol,
    withScenarioFiles(fillInSubjectsOfScenario(checked.scenario), changed.files),
    shown,
  )
  const removed = strays.filter(isMessageAction)
  const scenario = removed.length === 0 ? placed : { ...placed, actions: withoutItems(placed.actions, removed) }
  const succeed = (
    edited: Scenario,
    builtIn: string | undefined,
    removedActions?: RemovedActionsKind,
  ): SessionChangeResult => ({
    ok: true,
    next: { source: { builtIn }, protocol, scenario: edited, tree: BranchTree.of(protocol, edited), branch: 0, cursor },
    removedActions,
  })
  // Tell the user about the removed actions only if this edit changed the parameters, or removed an action of the run
  // on screen. In all other cases, an earlier edit has already shown the notice.
  const shouldNotify =
    serializeRunParameters(scenario) !== serializeRunParameters(shown) ||
    removed.some((item) => includesAction(actions, item))
  const ofMessages =
    removed.length > 0 && shouldNotify ? classifyRemovedActions(removed, scenario, script, tree) : undefined
  const ofUser = findRemovedActionsOfUser(opened, changed) ?? (ofMessages === 'byHand' ? ofMessages : undefined)
  const leftOut = ofUser ?? ofMessages ?? (firstMisplaced && 'misplaced')
  const { basedOn } = scenario
  const original = getCachedBuiltInScenario(basedOn)
  if (original === undefined) return succeed(scenario, undefined, leftOut)
  // If all values match the original again, restore the original with its title and summary.
  if (producesSameRun(scenario, original))
    return serializeNotation(scenario) === serializeNotation(original)
      ? succeed(original, basedOn, ofUser)
      : succeed(
          {
            ...original,
            title: notationOf(protocol, scenario).write(original.title),
            config: scenario.config,
            basedOn,
          },
          undefined,
          ofUser,
        )
  if (isBuildScenarioName(basedOn)) return succeed({ ...scenario, summary: '' }, undefined, leftOut)
  return succeed(withTitleDescribingEdits(protocol, scenario, original), undefined, leftOut)
}

/**
 * Records in `changed_at_step` from which step the key steps may be outdated. If the edit also replaced the key steps,
 * they describe the new run, so the field is removed.
 */
function noteChangeOfRun(before: Scenario, after: Scenario, step: number): Scenario {
  const { changed_at_step: _, ...unchanged } = after
  if (!areSameKeySteps(before.beats, after.beats)) return unchanged
  const isSameRun = after.actions === before.actions && after.files === before.files && producesSameRun(after, before)
  return isSameRun ? after : markScenarioChangedAtStep(after, step)
}

/**
 * Determines whether the removed actions on messages were the user's (`byHand`) or the scenario's own.
 *
 * @param script the actions of the built-in scenario. Every other action was added by the user. If `script` is empty,
 * only the actions that created branches count as added by the user.
 */
function classifyRemovedActions(
  removed: readonly ScenarioAction[],
  { actions }: Scenario,
  script: readonly ScenarioAction[],
  { origins }: BranchTree,
): RemovedActionsKind {
  const userActions = origins.flatMap(({ action, later = [] }) => [action, ...later])
  const isUserAction = (action: ScenarioAction) =>
    script.length > 0 ? !includesAction(script, action) : includesAction(userActions, action)
  if (removed.some(isUserAction)) return 'byHand'
  return actions.some((action) => isMessageAction(action) && !isUserAction(action)) ? 'someOfScript' : 'allOfScript'
}

export function toSessionSnapshot({
  source,
  protocol,
  scenario,
  tree,
  branch,
  cursor,
}: SessionSnapshot): SessionSnapshot {
  return { source, protocol, scenario, tree, branch, cursor }
}

/**
 * Whether the scenario is the user's own and the cursor is at or after its last action. Always false for a challenge
 * or a replayed task, which must not change.
 */
function isAtEndOfScenario({ source, tree, recording, isRecording, cursor, scenario }: LoadedRun): boolean {
  const isOwn = source.builtIn === undefined && scenario.until_ms === undefined && scenario.goal === undefined
  if (!isOwn || isTaskReplayed() || tree.branches.length > 1 || isRecording || !recording.complete) return false
  return cursor >= lastStepCausedByAction(recording)
}

/**
 * Whether the cursor is at the end of a branch, so that an action can be appended without discarding steps. Remaining
 * background events, such as heartbeats, are ignored.
 */
function isAtEndOfBranch({ branch, recording, cursor }: LoadedRun): boolean {
  return branch !== 0 && recording.complete && recording.stopAfter(cursor) <= cursor
}

/**
 * Returns the action with an `at_step` or `at_ms` field, so that it happens at the cursor, after all other actions.
 *
 * Without such a field, an action starts as soon as the previous action has finished. In a lab with periodic timers,
 * the run continues long after that, so the action would happen too early.
 */
function scheduleAtEnd(action: ScenarioAction, { protocol, frame, cursor, recording }: LoadedRun): ScenarioAction {
  if (cursor < recording.length) return withEventNames({ ...action, at_step: cursor }, recording)
  return protocol.progress?.hasUnfinishedWork === undefined
    ? action
    : { ...action, at_ms: Math.ceil(frame.now_us / 1000) }
}
