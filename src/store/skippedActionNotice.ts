import { formatSkippedActions, type SkippedAction } from '../engine/run/skippedActions.ts'
import type { Scenario } from '../engine/scenario/scenario.ts'
import { findActionsAddedByUser } from '../narration/story/finishedRun.ts'
import { getCachedBuiltInScenario } from './loading/builtInScenarios.ts'
import { NOTICE_UNTIL_PAGE_CHANGES, showInfoNotice, useNotices } from './notices.ts'

const MAX_LISTED_ACTIONS = 3

let shownId: number | undefined

/** Reports the skipped actions of the run on screen, replacing the report about the previous run. */
export function showNoticeAboutSkippedActions(skipped: readonly SkippedAction[]): void {
  if (shownId !== undefined) useNotices.getState().dismiss(shownId)
  if (skipped.length === 0) return
  const title = skipped.length === 1 ? 'An action had no effect' : `${skipped.length} actions had no effect`
  shownId = showInfoNotice(title, formatSkippedActions(skipped, MAX_LISTED_ACTIONS), NOTICE_UNTIL_PAGE_CHANGES)
}

/** A link to a changed lesson contains the lesson's own actions, which the user's change may have made pointless. */
export function omitActionsOfLesson(skipped: readonly SkippedAction[], scenario: Scenario): readonly SkippedAction[] {
  const lesson = getCachedBuiltInScenario(scenario.basedOn)
  const added = lesson && findActionsAddedByUser(scenario, lesson)
  return added?.size ? skipped.filter(({ index }) => added.has(index)) : skipped
}
