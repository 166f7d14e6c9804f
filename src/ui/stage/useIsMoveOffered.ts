import type { ScenarioAction } from '../../engine/scenario/scenario.ts'
import { useIsQuestionOpen } from '../../store/presentedStop.ts'
import { validateChallengeActions } from '../../store/session/allowedMoves.ts'
import { useLoadedRun } from '../../store/session/session.ts'
import type { MenuItem } from '../menus/ContextMenu.tsx'

/**
 * Returns a test of whether the page offers a menu item. An unanswered question offers no action, and a task or
 * challenge offers only its allowed moves.
 */
export function useIsMoveOffered(): (item: MenuItem) => boolean {
  const opened = useLoadedRun()
  const isQuestionOpen = useIsQuestionOpen()
  return ({ action }) => {
    if (action === undefined || opened === undefined) return true
    // At step 0, no move is used up. A used move stays in the menu, because its refusal explains how to try again.
    return (
      !isQuestionOpen && validateChallengeActions({ ...opened, cursor: 0 }, [action as ScenarioAction]).length === 0
    )
  }
}
