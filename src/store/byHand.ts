import type { StepKind } from '../engine/kernel/tap.ts'
import { attachRunTrace } from '../engine/run/outline.ts'
import { realignUserActions, withEventNames } from '../engine/run/placeActions.ts'
import { ScenarioRun } from '../engine/run/run.ts'
import type { ValidationError } from '../engine/scenario/fault.ts'
import { validateScenario } from '../engine/scenario/parse.ts'
import {
  type Scenario,
  type ScenarioAction,
  toScenarioDocument,
  withScenarioFiles,
} from '../engine/scenario/scenario.ts'
import { scenarioFormats } from '../protocols/registry.ts'
import { BranchTree, branchedActions } from './branches.ts'
import { builtInNamed, withGeneratedKeySteps } from './builtIn.ts'
import { refusals } from './challenge/allowed.ts'
import { inWords, runsAs, valuesOf } from './editedWords.ts'
import type { Opened, Snapshot, Source } from './opened.ts'
import { isSameDeed, scriptOf, withWholeScript } from './script.ts'

/** The session state that results from a user's action or edit, or the errors that prevent the change. */
export type Outcome =
  | {
      readonly ok: true
      readonly next: Snapshot
      /** Set if actions were removed because the messages that they apply to no longer exist. */
      readonly removedActions?: LeftOut | undefined
    }
  | { readonly ok: false; readonly faults: readonly ValidationError[] }

/** Which actions on messages an edit removed: the user's actions, or all or some of the scenario's scripted actions. */
export type LeftOut = 'byHand' | 'allOfScript' | 'someOfScript'

/**
 * Applies actions after the current step. At the end of the user's own scenario or of a branch, the actions are
 * appended there. Anywhere else, they create a new branch.
 *
 * @param actions applied in order, each after the previous action has settled.
 * @param steps the number of steps that the first action takes. The last of these steps is shown.
 */
export function act(opened: Opened, actions: readonly ScenarioAction[], steps: number): Outcome {
  const { protocol, frame, cursor } = opened
  const [first, ...others] = actions
  if (first === undefined) return { ok: true, next: opened }
  const refused = refusals(opened, actions)
  if (refused.length > 0) return { ok: false, faults: refused }
  const objections = protocol.checkPreconditions?.(first, frame) ?? []
  if (isAtEndOfScenario(opened)) {
    if (objections.length > 0) return { ok: false, faults: objections }
    const added = [atTheEnd(first, opened), ...others]
    return edit(opened, (old) => ({ ...old, actions: [...old.actions, ...added] }), cursor + steps)
  }
  const goesOn = isAtEndOfBranch(opened)
  const { scenario } = opened.tree.branch(opened.branch)
  const placed = withEventNames({ ...first, at_step: cursor }, opened.recording)
  // Validate the action as if it were in a scenario file, and run the parsed version, which includes defaults.
  const checked = withAction(scenario, goesOn ? scenario.actions : branchedActions(scenario, placed), placed)
  if (!checked.ok) return checked
  if (objections.length > 0) return { ok: false, faults: objections }
  const { action } = checked
  const branch = goesOn ? opened.branch : opened.tree.branches.length
  const tree = goesOn ? opened.tree.extend(branch, [action]) : opened.tree.addBranch({ parent: opened.branch, action })
  const next = { ...snapshotOf(opened), tree, branch, cursor: cursor + steps }
  return others.length === 0 ? { ok: true, next } : actWhenSettled(next, others)
}

/** Appends actions to a branch, each at the step at which the previous action has settled. */
function actWhenSettled(next: Snapshot, actions: readonly ScenarioAction[]): Outcome {
  const { protocol, branch } = next
  let { tree } = next
  const { scenario } = tree.branch(branch)
  const run = new ScenarioRun(protocol, scenario)
  const outline = attachRunTrace(run)
  run.toEnd((scenario.actions.at(-1)?.at_step ?? 0) + 1)
  for (const action of actions) {
    while (!run.isSettled && run.step());
    const placed = withEventNames({ ...action, at_step: run.kernel.steps }, outline)
    const before = tree.branch(branch).scenario.actions
    const checked = withAction(scenario, before, placed)
    if (!checked.ok) return checked
    const faults = protocol.checkPreconditions?.(placed, run.kernel) ?? []
    if (faults.length > 0) return { ok: false, faults }
    run.add(checked.action, before.length)
    run.step()
    tree = tree.extend(branch, [checked.action])
  }
  return { ok: true, next: { ...next, tree } }
}

/** Validates an action in the context of the actions before it, and returns it with defaults filled in. */
function withAction(
  scenario: Scenario,
  before: readonly ScenarioAction[],
  action: ScenarioAction,
): { ok: true; action: ScenarioAction } | { ok: false; faults: readonly ValidationError[] } {
  const actions = [...before.filter((one) => one !== action), action]
  const checked = validateScenario({ ...toScenarioDocument(scenario), actions }, scenarioFormats)
  return checked.ok ? { ok: true, action: checked.scenario.actions.at(-1) as ScenarioAction } : checked
}

/**
 * Turns the current branch into the user's own scenario and applies `change` to it. User actions stay attached to their
 * events and messages, even if the step and message numbers change.
 *
 * @param cursor the step to show. Defaults to the current step number.
 */
export function edit(opened: Opened, change: (scenario: Scenario) => Scenario, cursor?: number): Outcome {
  const { protocol, recording, tree, branch, source } = opened
  const shown = tree.branch(branch).scenario
  const actions = shown.actions.map((action) =>
    action.at_step === undefined || action.at_event !== undefined ? action : withEventNames(action, recording),
  )
  const script = scriptOf(protocol, builtInNamed(source.builtIn ?? shown.basedOn))
  const changed = change(withWholeScript({ ...shown, actions }, script))
  const checked = validateScenario(toScenarioDocument(changed), scenarioFormats)
  if (!checked.ok) return checked
  const { scenario: placed, strays } = realignUserActions(
    protocol,
    withScenarioFiles(checked.scenario, changed.files),
    shown,
  )
  const gone = strays.filter(({ message }) => message !== undefined)
  const scenario =
    gone.length === 0 ? placed : { ...placed, actions: placed.actions.filter((action) => !gone.includes(action)) }
  const next = (edited: Scenario, from: Source): Snapshot => ({
    source: from,
    protocol,
    scenario: edited,
    tree: BranchTree.of(protocol, edited),
    branch: 0,
    cursor: cursor ?? opened.cursor,
  })
  // If the parameters are unchanged (the user only extended or renamed the run), do not report actions that were
  // already missing.
  const isNews =
    valuesOf(scenario) !== valuesOf(shown) || gone.some((one) => actions.some((old) => isSameDeed(old, one)))
  const leftOut = gone.length > 0 && isNews ? whoseIs(gone, scenario, script, tree) : undefined
  const { basedOn } = scenario
  const original = builtInNamed(basedOn)
  if (original === undefined) return { ok: true, next: next(scenario, { builtIn: undefined }), removedActions: leftOut }
  // If all values match the original again, restore the original with its title and summary.
  if (runsAs(scenario, original)) return { ok: true, next: next(original, { builtIn: basedOn }) }
  // Generated key steps describe one run. Inherited ones are adapted to any run.
  const isOutdated = withGeneratedKeySteps.has(basedOn) && changed.beats === shown.beats && !runsAs(scenario, shown)
  const edited = isOutdated ? { ...scenario, beats: original.beats ?? [] } : scenario
  return { ok: true, next: next(inWords(protocol, edited, original), { builtIn: undefined }), removedActions: leftOut }
}

/**
 * @param script the actions of the built-in scenario. If it is empty, the user's actions are taken from the branches.
 */
function whoseIs(
  gone: readonly ScenarioAction[],
  { actions }: Scenario,
  script: readonly ScenarioAction[],
  { origins }: BranchTree,
): LeftOut {
  const deeds = origins.flatMap(({ action, later = [] }) => [action, ...later])
  const isIn = (list: readonly ScenarioAction[], action: ScenarioAction) => list.some((one) => isSameDeed(one, action))
  const isByHand = (action: ScenarioAction) => (script.length > 0 ? !isIn(script, action) : isIn(deeds, action))
  if (gone.some(isByHand)) return 'byHand'
  return actions.some((one) => one.message !== undefined && !isByHand(one)) ? 'someOfScript' : 'allOfScript'
}

export function snapshotOf({ source, protocol, scenario, tree, branch, cursor }: Snapshot): Snapshot {
  return { source, protocol, scenario, tree, branch, cursor }
}

/**
 * Whether the scenario is the user's own and the cursor is at or after its last action. Always false for a challenge,
 * which must not change.
 */
function isAtEndOfScenario({ source, tree, recording, isRecording, cursor, scenario }: Opened): boolean {
  const isOwn = source.builtIn === undefined && scenario.until_ms === undefined && scenario.goal === undefined
  if (!isOwn || tree.branches.length > 1 || isRecording || !recording.complete) return false
  const lastAction = recording.steps.findLastIndex(({ kind }) => !GOES_ON.includes(kind)) + 1
  return cursor >= lastAction
}

/** The kinds of steps that happen without an action. */
const GOES_ON: readonly StepKind[] = ['message', 'lost', 'timer']

/** Whether the cursor is at the last stop of a branch, so that appending an action discards nothing. */
function isAtEndOfBranch({ branch, recording, cursor }: Opened): boolean {
  return branch !== 0 && recording.complete && recording.stopAfter(cursor) <= cursor
}

/**
 * Schedules an action at the current point after all other actions. If timers keep the clock running, the previous
 * action may have settled much earlier, so the time is set explicitly.
 */
function atTheEnd(action: ScenarioAction, { protocol, frame, cursor, recording }: Opened): ScenarioAction {
  if (cursor < recording.length) return withEventNames({ ...action, at_step: cursor }, recording)
  return protocol.hasUnfinishedWork === undefined ? action : { ...action, at_ms: Math.ceil(frame.now_us / 1000) }
}
