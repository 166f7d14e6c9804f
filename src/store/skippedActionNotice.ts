import { formatSkippedActions, type SkippedAction } from '../engine/run/skippedActions.ts'
import { useNotices } from './notices.ts'

const MAX_LISTED_ACTIONS = 3

let shownId: number | undefined

/** Reports the skipped actions of the run on screen, replacing the report about the previous run. */
export function showSkippedActions(skipped: readonly SkippedAction[]): void {
  const { show, dismiss, notices } = useNotices.getState()
  if (shownId !== undefined && notices.some(({ id }) => id === shownId)) dismiss(shownId)
  if (skipped.length === 0) return
  show({
    kind: 'info',
    clearsOnNavigation: true,
    title: skipped.length === 1 ? 'An action had no effect' : `${skipped.length} actions had no effect`,
    lines: formatSkippedActions(skipped, MAX_LISTED_ACTIONS),
  })
  shownId = useNotices.getState().notices.at(-1)?.id
}
