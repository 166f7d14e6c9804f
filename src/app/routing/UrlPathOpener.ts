import { findById } from '../../engine/text/collections.ts'
import type { Lab } from '../../labs/lab.ts'
import { showErrorNotice } from '../../store/notices.ts'
import { stopPlayback } from '../../store/player/player.ts'
import { getRunOfMainSession } from '../../store/session/session.ts'
import { MAX_LINK_LENGTH } from '../../store/url/link.ts'
import { repairLinkPath } from '../../store/url/repairLinkPath.ts'
import { isRunPageOpen, mainView, type PageRoute, showPageInMainView } from '../../store/view.ts'
import { loadLabRunPage, loadLabWithContents } from '../shell/labLoaders.ts'
import { type LinkOpeningError, type LinkTarget, loadLinkTarget } from './linkTarget.ts'
import { takePathRequestedByApp } from './openPath.ts'
import { formatPagePath, parseFixedPagePath } from './pagePath.ts'
import { startNavigation } from './pendingNavigation.ts'
import { getPathFromUrl, HOME_PATH, type UrlWriter } from './UrlWriter.ts'

/** The home page does not need this code, so it stays out of the initial bundle. */
const loadLinkDisplay = () => import('./showLinkTarget.ts')

const createEditorOpenerForInvalidCode = async (document: unknown) =>
  document === undefined
    ? undefined
    : import('./refusedCode.ts')
        .then((loaded) => loaded.createEditorOpenerForInvalidCode(document))
        .catch(() => undefined)

export interface LecturePathOpening {
  /** Returns false once a later navigation has started. */
  isCurrent(): boolean
  /** Opens the path of a run or page without leaving the lecture. */
  openView(path: string): Promise<void>
}

/**
 * The functions that open lecture URLs. They are passed in, because importing the lecture code would create a cycle.
 */
export interface LectureUrlHandlers {
  isLecturePath(path: string): boolean
  /** Resolves to undefined if it has shown a screen of the lecture itself. */
  openPath(path: string, opening: LecturePathOpening): Promise<PageRoute | LinkOpeningError | undefined>
  /** Returns the path of the lecture's screen that shows the run or page at `viewPath`, or else `viewPath`. */
  formatPathOfView(viewPath: string): string
  leave(): void
  /** Calls `openUrl` when the app starts, and continues the lecture that was in progress before a reload. */
  openFirstUrl(openUrl: () => Promise<void>): Promise<void>
}

/** Opens the run or page that a path names, and then makes the URL match the screen. */
export class UrlPathOpener {
  readonly #labs: readonly Lab[]
  readonly #lectures: LectureUrlHandlers | undefined
  readonly #writer: UrlWriter
  /** Incremented for each navigation, so that a slow load cannot overwrite a later one. */
  #navigationId = 0
  isLoading = false
  /** True while this class changes the session itself, so that these changes are not written to the URL. */
  isApplyingUrl = false
  /** True while `navigateWithoutHistoryEntry` changes the session. It writes the URL once, at the end. */
  isReplacingView = false
  /** The path that was most recently requested. */
  #requestedPath: string | undefined

  constructor(labs: readonly Lab[], lectures: LectureUrlHandlers | undefined, writer: UrlWriter) {
    this.#labs = labs
    this.#lectures = lectures
    this.#writer = writer
  }

  openFirstUrl(): void {
    const openUrl = () => this.#open(getPathFromUrl())
    void (this.#lectures?.openFirstUrl(openUrl) ?? openUrl())
  }

  /** Opens the path in the URL after the user has changed it. */
  openChangedUrl(): void {
    const path = getPathFromUrl()
    // The Back button fires both popstate and hashchange, so ignore a path that is already open or loading. During a
    // load, `writtenPath` still holds the previous path. Comparing with it would ignore a user who goes back to that
    // path, so compare with `#requestedPath` instead.
    const isRequestedByApp = takePathRequestedByApp() === path
    if (path === (this.isLoading ? this.#requestedPath : this.#writer.writtenPath)) return
    // A button may change the run or page of a lecture's screen. Any other URL shows only what it names.
    if (!isRequestedByApp && !this.#lectures?.isLecturePath(path)) this.#lectures?.leave()
    void this.#open(path)
  }

  /** Discards the result of the navigation that is in progress. */
  cancel(): void {
    this.#navigationId++
    this.isLoading = false
  }

  /** Lets `show` open any run or page, and then writes the result to the current history entry. */
  async navigateWithoutHistoryEntry(show: () => Promise<void>): Promise<void> {
    const navigationId = ++this.#navigationId
    this.#writer.cancelScheduledWrite()
    this.isLoading = false
    this.isReplacingView = true
    await show()
    if (navigationId !== this.#navigationId) return
    this.isReplacingView = false
    this.#writer.writeCurrentView()
  }

  /** Opens a path. This supersedes any scenario that is still loading, for example from a file. */
  #open(found: string): Promise<void> {
    return startNavigation(() => this.#openPath(found))
  }

  async #openPath(found: string): Promise<void> {
    const navigationId = ++this.#navigationId
    this.#requestedPath = found
    this.isReplacingView = false
    this.#writer.cancelScheduledWrite()
    // The text in a problem's fields has its own percent-encoding, and may end with punctuation.
    const hasTypedText = /^\/practice\/.*\/exercise\/\w+=|exercise\/(?:question=|.*%0A)/.test(found)
    const path = found.length > MAX_LINK_LENGTH || hasTypedText ? found : repairLinkPath(found)
    if (path === HOME_PATH) return this.#openHome()
    const fixedPage = parseFixedPagePath(path)
    if (fixedPage !== undefined) return this.#openPage(fixedPage, formatPagePath(fixedPage))
    if (this.#restoreUnlinkedRun(path)) return
    this.isLoading = true
    const page = await (this.#lectures?.isLecturePath(path)
      ? this.#lectures.openPath(path, {
          isCurrent: () => navigationId === this.#navigationId,
          openView: (view) => this.#open(this.#lectures?.isLecturePath(view) ? HOME_PATH : view),
        })
      : this.#findLabPage(path))
    if (navigationId !== this.#navigationId) return
    if (page !== undefined && 'kind' in page)
      return this.#openPage(page, page.kind === 'lab' ? path : formatPagePath(page))
    const target = page ?? (await loadLinkTarget(path, this.#labs))
    if (navigationId !== this.#navigationId) return
    const shown = 'title' in target ? target : await this.#showTarget(target, navigationId)
    const openInEditor = 'title' in shown ? await createEditorOpenerForInvalidCode(shown.document) : undefined
    if (navigationId !== this.#navigationId) return
    if (openInEditor !== undefined) return this.navigateWithoutHistoryEntry(openInEditor)
    this.isLoading = false
    const opened = getRunOfMainSession()
    // If the link failed and no run is open, show the lab's first scenario or the home page instead of an empty page.
    const fallback = this.#fallbackPath(path)
    if (opened === undefined) await this.#open(path === fallback ? HOME_PATH : fallback)
    else if ('title' in shown && mainView.getState().page?.kind === 'home') this.#openHome()
    if ('title' in shown) {
      const { title, lines, canRetry } = shown
      const action = canRetry ? { label: 'Try again', run: () => void this.#open(path) } : undefined
      showErrorNotice(title, lines, { clearsOnNavigation: true, action })
    }
    if (opened === undefined || !isRunPageOpen()) return
    this.#writer.syncedRun = opened
    // Make the URL match the screen, which still shows the previous run if the link failed. There is one exception: if
    // the link's step has a new number in this version of the app, keep the link until the user moves to another step.
    if ('title' in shown || !shown.hasMoved) this.#writer.write('replace', opened)
    else this.#writer.replace(path)
  }

  async #showTarget(target: LinkTarget, navigationId: number) {
    // This code was requested together with the lab, so it is usually loaded by now.
    const { showLinkTarget } = await loadLinkDisplay()
    return showLinkTarget(target, (show) => this.#applyIfCurrent(navigationId, show))
  }

  /** Applies a link's change to the session, unless a later navigation has started. Returns whether it was applied. */
  #applyIfCurrent(navigationId: number, show: () => void): boolean {
    if (navigationId !== this.#navigationId) return false
    this.isApplyingUrl = true
    show()
    this.isApplyingUrl = false
    this.#writer.syncedRun = getRunOfMainSession()
    return true
  }

  #openHome(): void {
    this.#openPage({ kind: 'home' }, HOME_PATH)
  }

  /** Shows a page that is not a run, such as the home page. The current run is hidden but stays in the session. */
  #openPage(page: PageRoute, path: string): void {
    this.isLoading = false
    stopPlayback()
    showPageInMainView(page)
    this.#writer.replace(path)
  }

  /** Returns the lab page for a path of the form `/LAB/PAGE/…`. */
  async #findLabPage(path: string): Promise<PageRoute | undefined> {
    if (path.length > MAX_LINK_LENGTH) return undefined
    const [, lab = '', id = '', ...rest] = path.split('/')
    const named = findById(this.#labs, lab)
    // Request the code that shows a run in parallel with the lab's contents.
    if (named !== undefined) Promise.all([loadLabRunPage(), loadLinkDisplay()]).catch(() => undefined)
    // Ignore a load error here. The code that loads the rest of the lab reports it.
    const contents = named && (await loadLabWithContents(named).catch(() => undefined))
    return contents?.pages.some((page) => page.id === id) ? { kind: 'lab', lab, id, rest: rest.join('/') } : undefined
  }

  /**
   * A scenario that is too large for a link has only a placeholder path in the URL. If `path` is the placeholder of the
   * open scenario, shows its run again and returns true.
   */
  #restoreUnlinkedRun(path: string): boolean {
    const opened = getRunOfMainSession()
    if (opened === undefined || !this.#writer.isPlaceholderOf(path, opened.scenario)) return false
    this.#writer.syncedRun = opened
    this.#writer.writtenPath = path
    this.isLoading = false
    showPageInMainView(undefined)
    return true
  }

  /** Returns the fallback for an invalid link: the lab that it names, or else the home page. */
  #fallbackPath(path: string): string {
    const named = path.split('/')[1]
    return this.#labs.some(({ id }) => id === named) ? `/${named}` : HOME_PATH
  }
}
