import { TOO_MANY_ACTIONS_TEXT } from '../../engine/run/realignActions.ts'
import type { Scenario, ScenarioAction } from '../../engine/scenario/scenario.ts'
import { serializeScenarioAction } from '../../narration/story/editDescription.ts'
import { findActionsAddedByUser } from '../../narration/story/finishedRun.ts'
import { getCachedBuiltInScenario } from '../loading/builtInScenarios.ts'
import { NOTICE_UNTIL_PAGE_CHANGES, showInfoNotice } from '../notices.ts'
import { firstStepChangedByUser } from './firstStepChangedByUser.ts'
import { builtInScenarioNameOf, type SessionSnapshot } from './openRun.ts'

const NEVER_SENT = 'These actions applied to messages that are never sent with the new settings.'

const NOTICES = {
  later: ['Your later actions were removed', 'You changed the system at an earlier step.'],
  allOfUser: ['Your actions were removed', 'The changed scenario runs without them.'],
  someOfUser: ['Some of your actions were removed', 'The changed scenario runs without them.'],
  otherBranches: ['Your other runs were removed', 'A change keeps only the current run.'],
  byHand: ['Your actions on messages (such as drops) were removed', NEVER_SENT],
  allOfScript: ['The scenario’s actions on messages (such as drops) were removed', NEVER_SENT],
  someOfScript: ['Some of the scenario’s actions on messages (such as drops) were removed', NEVER_SENT],
  misplaced: ['Some actions now happen at other events', TOO_MANY_ACTIONS_TEXT],
} as const

/** Says which actions an edit has removed, or that it has separated actions from their events. */
export type RemovedActionsKind = keyof typeof NOTICES

export function showRemovedActionsNotice(
  kind: RemovedActionsKind,
  undoHint = 'Choose Undo to return to the previous run.',
): void {
  const [title, reason] = NOTICES[kind]
  showInfoNotice(title, [`${reason} ${undoHint}`], NOTICE_UNTIL_PAGE_CHANGES)
}

/** These actions only let the run go on. */
const isWaiting = (action: ScenarioAction): boolean => action.do === 'advance' || action.do === 'chance'

/**
 * Compares a run with the scenario that an edit has made of it, so that no lab has to report what its edits remove.
 * Returns undefined if all of the user's actions remain.
 */
export function findRemovedActionsOfUser(opened: SessionSnapshot, edited: Scenario): RemovedActionsKind | undefined {
  const { origin, scenario } = opened.tree.branch(opened.branch)
  // The actions of a counterexample are the model checker's.
  const shown = origin?.way === undefined ? scenario : opened.scenario
  const ofUser = listActionsOfUser(opened, shown).filter((action) => !isWaiting(action))
  const remaining = new Set(edited.actions.map(serializeScenarioAction))
  const [before, after] = [shown, edited].map(({ actions }) => Map.groupBy(actions, (action) => action.do))
  // An edit may adapt an action, such as the groups of a partition. Its kind is then as frequent as before.
  const isRarer = (kind: string) => (after?.get(kind)?.length ?? 0) < (before?.get(kind)?.length ?? 0)
  const removed = ofUser.filter((action) => isRarer(action.do) && !remaining.has(serializeScenarioAction(action)))
  if (removed.length > 0) return removed.length === ofUser.length ? 'allOfUser' : 'someOfUser'
  return hasActionsInOtherBranches(opened) ? 'otherBranches' : undefined
}

function listActionsOfUser(opened: SessionSnapshot, shown: Scenario): readonly ScenarioAction[] {
  const name = builtInScenarioNameOf(opened)
  if (name === undefined) return shown.actions
  // A changed lesson also runs if its original has failed to load.
  const added = findActionsAddedByUser(shown, getCachedBuiltInScenario(name) ?? opened.scenario)
  // A control such as the quorum sliders writes a new script with its key steps. That script is not the user's work.
  const changedAtStep = shown.beats ? firstStepChangedByUser(opened) : 0
  return [...added.values()].filter(({ at_step = Infinity }) => at_step + 1 >= changedAtStep)
}

function hasActionsInOtherBranches({ tree, branch }: SessionSnapshot): boolean {
  const shown = new Set(tree.branch(branch).scenario.actions)
  return tree.origins.some(
    ({ action, later = [], way }) => !way && [action, ...later].some((one) => !shown.has(one) && !isWaiting(one)),
  )
}
