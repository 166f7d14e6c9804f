import { getPositionWithStepClosed } from '../../store/player/openedStep.ts'
import { steppingModeToWriteInLink } from '../../store/player/steppingMode.ts'
import { getRunOfMainSession } from '../../store/session/session.ts'
import { formatLink } from '../../store/url/link.ts'
import { mainView } from '../../store/view.ts'
import { formatPagePath } from './pagePath.ts'

/** Whether the single file was opened without a server. A link to it is useless to others, and shows a private path. */
export const IS_OPENED_FROM_DISK = import.meta.env.IS_SINGLE_FILE && !location.protocol.startsWith('http')

/** Such a path names the lecture that is open in this tab, so it opens nothing on another device. */
const LECTURE_OF_TAB_PATH = /^\/lecture(?:$|\/[^~])/

/**
 * Returns the absolute URL of the current view, or undefined if nothing is open or no link can hold the scenario or
 * the lecture.
 */
export function getCurrentLink(): string | undefined {
  const { page, lens, logicalTime } = mainView.getState()
  const current = getRunOfMainSession()
  const opened = current && getPositionWithStepClosed(current).run
  const path =
    page === undefined
      ? opened && formatLink(opened, lens?.id, steppingModeToWriteInLink(opened), logicalTime)
      : formatPagePath(page)
  return path === undefined || LECTURE_OF_TAB_PATH.test(path) ? undefined : toAbsoluteLink(path)
}

/** Returns the absolute URL for a path. The URL always opens the full app, never the embedded player. */
export function toAbsoluteLink(path: string): string {
  const page = new URL(location.href)
  page.hash = ''
  page.searchParams.delete('embed')
  page.searchParams.delete('steps')
  return `${page.href}#${path}`
}
