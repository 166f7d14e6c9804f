import { formatSkippedActions, type SkippedAction } from '../engine/run/skippedActions.ts'
import { SHOW_UNTIL_NAVIGATION, showInfoNotice, useNotices } from './notices.ts'

const MAX_LISTED_ACTIONS = 3

let shownId: number | undefined

/** Reports the skipped actions of the run on screen, replacing the report about the previous run. */
export function showSkippedActions(skipped: readonly SkippedAction[]): void {
  if (shownId !== undefined) useNotices.getState().dismiss(shownId)
  if (skipped.length === 0) return
  const title = skipped.length === 1 ? 'An action had no effect' : `${skipped.length} actions had no effect`
  shownId = showInfoNotice(title, formatSkippedActions(skipped, MAX_LISTED_ACTIONS), SHOW_UNTIL_NAVIGATION)
}
