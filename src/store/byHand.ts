import type { StepKind } from '../engine/kernel/tap.ts'
import { outlining } from '../engine/run/outline.ts'
import { named, placeActions } from '../engine/run/placeActions.ts'
import { Run } from '../engine/run/run.ts'
import type { Fault } from '../engine/scenario/fault.ts'
import { checkScenario } from '../engine/scenario/parse.ts'
import { type Action, documentOf, type Scenario, withFiles } from '../engine/scenario/scenario.ts'
import { formats } from '../protocols/registry.ts'
import { BranchTree, branchedActions } from './branches.ts'
import { builtInNamed, withGeneratedKeySteps } from './builtIn.ts'
import { refusals } from './challenge/allowed.ts'
import { inWords, runsAs, valuesOf } from './editedWords.ts'
import type { Opened, Snapshot, Source } from './opened.ts'
import { isSameDeed, scriptOf, withWholeScript } from './script.ts'

/** What comes of something that the user does, or why it cannot be done. */
export type Outcome =
  | {
      readonly ok: true
      readonly next: Snapshot
      /** Whether something was done to messages that do not exist any more. */
      readonly leftOut?: LeftOut | undefined
    }
  | { readonly ok: false; readonly faults: readonly Fault[] }

/** Whose it was: what a user did to a message, or all or some of what the scenario does. */
export type LeftOut = 'byHand' | 'allOfScript' | 'someOfScript'

/**
 * Actions after the current step. They make longer what the user looks at the end of: the scenario, if it is the
 * user's own, or the branch. Anywhere else they open a branch.
 *
 * @param actions done in this order, each when the one before has settled.
 * @param steps of how many steps the first consists: the last of them is shown.
 */
export function act(opened: Opened, actions: readonly Action[], steps: number): Outcome {
  const { protocol, frame, cursor } = opened
  const [first, ...others] = actions
  if (first === undefined) return { ok: true, next: opened }
  const refused = refusals(opened, actions)
  if (refused.length > 0) return { ok: false, faults: refused }
  const objections = protocol.objections?.(first, frame) ?? []
  if (isAtEndOfScenario(opened)) {
    if (objections.length > 0) return { ok: false, faults: objections }
    const added = [atTheEnd(first, opened), ...others]
    return edit(opened, (old) => ({ ...old, actions: [...old.actions, ...added] }), cursor + steps)
  }
  const goesOn = isAtEndOfBranch(opened)
  const { scenario } = opened.tree.branch(opened.branch)
  const placed = named({ ...first, at_step: cursor }, opened.recording)
  // The schema judges what the user asked for, as it would in a file, and what it makes of it is run.
  const checked = withAction(scenario, goesOn ? scenario.actions : branchedActions(scenario, placed), placed)
  if (!checked.ok) return checked
  if (objections.length > 0) return { ok: false, faults: objections }
  const { action } = checked
  const branch = goesOn ? opened.branch : opened.tree.branches.length
  const tree = goesOn ? opened.tree.extend(branch, [action]) : opened.tree.grow({ parent: opened.branch, action })
  const next = { ...snapshotOf(opened), tree, branch, cursor: cursor + steps }
  return others.length === 0 ? { ok: true, next } : actWhenSettled(next, others)
}

/** Adds actions to the end of a branch, each after the step with which the one before has settled. */
function actWhenSettled(next: Snapshot, actions: readonly Action[]): Outcome {
  const { protocol, branch } = next
  let { tree } = next
  const { scenario } = tree.branch(branch)
  const run = new Run(protocol, scenario)
  const outline = outlining(run)
  run.toEnd((scenario.actions.at(-1)?.at_step ?? 0) + 1)
  for (const action of actions) {
    while (!run.isSettled && run.step());
    const placed = named({ ...action, at_step: run.kernel.steps }, outline)
    const before = tree.branch(branch).scenario.actions
    const checked = withAction(scenario, before, placed)
    if (!checked.ok) return checked
    const faults = protocol.objections?.(placed, run.kernel) ?? []
    if (faults.length > 0) return { ok: false, faults }
    run.add(checked.action, before.length)
    run.step()
    tree = tree.extend(branch, [checked.action])
  }
  return { ok: true, next: { ...next, tree } }
}

/** The action as the schema reads it in its place, defaults included. */
function withAction(
  scenario: Scenario,
  before: readonly Action[],
  action: Action,
): { ok: true; action: Action } | { ok: false; faults: readonly Fault[] } {
  const actions = [...before.filter((one) => one !== action), action]
  const checked = checkScenario({ ...documentOf(scenario), actions }, formats)
  return checked.ok ? { ok: true, action: checked.scenario.actions.at(-1) as Action } : checked
}

/**
 * The branch on screen as a scenario of the user's own, changed. What was done by hand stays with its event and its
 * message, whatever numbers these have now.
 *
 * @param cursor the step to show; without it the number stays.
 */
export function edit(opened: Opened, change: (scenario: Scenario) => Scenario, cursor?: number): Outcome {
  const { protocol, recording, tree, branch, source } = opened
  const shown = tree.branch(branch).scenario
  const actions = shown.actions.map((action) =>
    action.at_step === undefined || action.at_event !== undefined ? action : named(action, recording),
  )
  const script = scriptOf(protocol, builtInNamed(source.builtIn ?? shown.basedOn))
  const changed = change(withWholeScript({ ...shown, actions }, script))
  const checked = checkScenario(documentOf(changed), formats)
  if (!checked.ok) return checked
  const { scenario: placed, strays } = placeActions(protocol, withFiles(checked.scenario, changed.files), shown)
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
  // What was missing before is no news where the values stay: somebody goes on with the run, or renames it.
  const isNews =
    valuesOf(scenario) !== valuesOf(shown) || gone.some((one) => actions.some((old) => isSameDeed(old, one)))
  const leftOut = gone.length > 0 && isNews ? whoseIs(gone, scenario, script, tree) : undefined
  const { basedOn } = scenario
  const original = builtInNamed(basedOn)
  if (original === undefined) return { ok: true, next: next(scenario, { builtIn: undefined }), leftOut }
  // With all values as they were, it is the original again, and says what that says.
  if (runsAs(scenario, original)) return { ok: true, next: next(original, { builtIn: basedOn }) }
  // Generated key steps describe one run. Inherited ones are adapted to any run.
  const isOutdated = withGeneratedKeySteps.has(basedOn) && changed.beats === shown.beats && !runsAs(scenario, shown)
  const edited = isOutdated ? { ...scenario, beats: original.beats ?? [] } : scenario
  return { ok: true, next: next(inWords(protocol, edited, original), { builtIn: undefined }), leftOut }
}

/** @param script what the built-in scenario does; without one, what the user did is in the branches. */
function whoseIs(
  gone: readonly Action[],
  { actions }: Scenario,
  script: readonly Action[],
  { origins }: BranchTree,
): LeftOut {
  const deeds = origins.flatMap(({ action, later = [] }) => [action, ...later])
  const isIn = (list: readonly Action[], action: Action) => list.some((one) => isSameDeed(one, action))
  const isByHand = (action: Action) => (script.length > 0 ? !isIn(script, action) : isIn(deeds, action))
  if (gone.some(isByHand)) return 'byHand'
  return actions.some((one) => one.message !== undefined && !isByHand(one)) ? 'someOfScript' : 'allOfScript'
}

export function snapshotOf({ source, protocol, scenario, tree, branch, cursor }: Snapshot): Snapshot {
  return { source, protocol, scenario, tree, branch, cursor }
}

/** Whether the user made the scenario, and looks at what comes of its last action. A challenge stays as it was set. */
function isAtEndOfScenario({ source, tree, recording, recordingOn, cursor, scenario }: Opened): boolean {
  const isOwn = source.builtIn === undefined && scenario.until_ms === undefined && scenario.goal === undefined
  if (!isOwn || tree.branches.length > 1 || recordingOn || !recording.complete) return false
  const lastAction = recording.steps.findLastIndex(({ kind }) => !GOES_ON.includes(kind)) + 1
  return cursor >= lastAction
}

/** What happens by itself, without an action. */
const GOES_ON: readonly StepKind[] = ['message', 'lost', 'timer']

/** Whether the user looks at the last step of a branch: nothing of it is lost when it goes on otherwise. */
function isAtEndOfBranch({ branch, recording, cursor }: Opened): boolean {
  return branch !== 0 && recording.complete && recording.stopAfter(cursor) <= cursor
}

/** An action after everything else. Where time goes on by itself, the last one may have settled long before. */
function atTheEnd(action: Action, { protocol, frame, cursor, recording }: Opened): Action {
  if (cursor < recording.length) return named({ ...action, at_step: cursor }, recording)
  return protocol.unfinished === undefined ? action : { ...action, at_ms: Math.ceil(frame.now_us / 1000) }
}
