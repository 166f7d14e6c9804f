import { useNotices } from '../../store/notices.ts'
import { mainSession } from '../../store/session/session.ts'
import { mainView, type PageRoute } from '../../store/view.ts'
import { combineCleanups } from '../../ui/dom/listenToWindow.ts'
import { formatPagePath } from './pagePath.ts'

/** Dismisses the notices about a step, run or page when the user leaves it. Returns a function that stops this. */
export function clearNoticesOnNavigation(): () => void {
  const { clearPageNotices, clearStepNotices } = useNotices.getState()
  return combineCleanups(
    mainSession.subscribe(({ opened }, before) => {
      if (opened?.scenario !== before.opened?.scenario) clearPageNotices()
      if (opened?.tree !== before.opened?.tree || opened?.cursor !== before.opened?.cursor) clearStepNotices()
    }),
    mainView.subscribe(({ page }, before) => {
      if (getPageKey(page) !== getPageKey(before.page)) clearPageNotices()
    }),
  )
}

/** Identifies a page, ignoring its URL state. Returns undefined while a run is shown. */
function getPageKey(page: PageRoute | undefined): string | undefined {
  if (page === undefined || page.kind === 'home') return page?.kind
  return page.kind === 'lab' ? `${page.lab}/${page.id}` : formatPagePath(page)
}
