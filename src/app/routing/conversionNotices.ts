import { describeMisplacedAction } from '../../engine/run/realignActions.ts'
import type { PreparedScenario } from '../../loading/prepareScenario.ts'
import { NOTICE_UNTIL_PAGE_CHANGES, showInfoNotice } from '../../store/notices.ts'

/** Tells the user which saved actions moved, or lost their event. Call it after the scenario has been opened. */
export function showConversionNotices({
  conversions,
  strays,
  firstMisplaced,
}: Omit<PreparedScenario, 'scenario'>): void {
  const show = (title: string, lines: readonly string[]) => {
    if (lines.length > 0) showInfoNotice(title, lines, NOTICE_UNTIL_PAGE_CHANGES)
  }
  show(
    'Could not reproduce the saved run exactly',
    firstMisplaced
      ? [describeMisplacedAction(firstMisplaced)]
      : strays.map(
          ({ at_step }) =>
            `The action at step ${at_step} was saved after an event that no longer occurs, so its effect may differ.`,
        ),
  )
  show('This scenario was converted from an earlier version of Clusterscope', conversions)
}
