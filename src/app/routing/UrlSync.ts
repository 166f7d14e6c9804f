import type { Scenario } from '../../engine/scenario/scenario.ts'
import type { Lab } from '../../labs/lab.ts'
import { showErrorNotice, showLoadErrorNotice, useNotices } from '../../store/notices.ts'
import { stopPlayback, usePlayer } from '../../store/player/player.ts'
import { steppingModeForLink } from '../../store/player/steppingMode.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'
import { mainSession } from '../../store/session/session.ts'
import { entryToUndo, type UndoEntry } from '../../store/session/undoHistory.ts'
import { formatLink, MAX_LINK_LENGTH } from '../../store/url/link.ts'
import { repairLinkPath } from '../../store/url/repairLinkPath.ts'
import { mainView, type PageRoute } from '../../store/view.ts'
import { combineCleanups, listenToWindow } from '../../ui/dom/listenToWindow.ts'
import { loadLabRunPage, loadLabWithContents } from '../shell/labLoaders.ts'
import { type LinkOpeningError, type LinkTarget, loadLinkTarget, UNLINKED_HISTORY_STATE } from './linkTarget.ts'
import { formatPagePath } from './pagePath.ts'
import { startNavigation } from './pendingNavigation.ts'

/** The home page does not need this code, so it stays out of the first load. */
const loadLinkDisplay = () => import('./showLinkTarget.ts')

const findEditorForRefusedCode = async (document: unknown) =>
  document === undefined
    ? undefined
    : import('./refusedCode.ts').then((loaded) => loaded.findEditorForRefusedCode(document)).catch(() => undefined)

/** Browsers limit URL updates to about 100 in 10 to 30 seconds. */
const URL_WRITE_INTERVAL_ms = 300

const HOME_PATH = '/'

/** The part of routing that lectures supply. They change the URL themselves, so this file cannot import them. */
export interface LectureRouting {
  isLecturePath(path: string): boolean
  loadPage(path: string): Promise<PageRoute | LinkOpeningError>
  /** Calls `openUrl` when the app starts, and continues the lecture that was in progress before a reload. */
  openFirstUrl(openUrl: () => Promise<void>): Promise<void>
}

/**
 * Keeps the URL and the session in sync, in both directions. Moving within a run replaces the current history entry.
 * Opening another scenario or branch adds an entry, so that the Back button returns to the previous one.
 */
export class UrlSync {
  readonly #labs: readonly Lab[]
  readonly #lectures: LectureRouting | undefined
  #stop: () => void = () => {}
  /** The last valid path that was written to the URL or opened from it. */
  #writtenPath: string | undefined
  /**
   * The run that the URL describes. If a URL update is scheduled, this is the run that the URL will describe afterward.
   */
  #syncedRun: LoadedRun | undefined
  /** The ID of the layer that is shown, or undefined for the whole run. */
  #layer: string | undefined
  #writeTimer: ReturnType<typeof setTimeout> | undefined
  /** Incremented for each navigation, so that a slow load cannot overwrite a later one. */
  #navigationId = 0
  #loading = false
  /** True while this class changes the session itself, so that it ignores its own changes. */
  #isApplyingUrl = false
  /** True while `replaceView` changes the session. It writes the URL once, at the end. */
  #isReplacingView = false
  /** The scenario that was last stored because it is too large for a link, with the user's actions. */
  #stored: Scenario | undefined
  /** Set if the open scenario is too large for a link. `path` is the short placeholder that the URL shows instead. */
  #unlinked: { readonly path: string; readonly scenario: Scenario } | undefined
  /** The path that was most recently requested. */
  #requestedPath: string | undefined
  /** The latest undo entry at the time of the last URL write. */
  #lastUndoEntry: UndoEntry | undefined

  constructor(labs: readonly Lab[], lectures?: LectureRouting) {
    this.#lectures = lectures
    this.#labs = labs
  }

  start(): void {
    const navigated = () => {
      const path = getPathFromUrl()
      // The Back button fires both popstate and hashchange, so ignore a path that is already open or loading. During a
      // load, compare with `#requestedPath`: `#writtenPath` is still the previous path, and the user may really be
      // going back to it.
      if (path === (this.#loading ? this.#requestedPath : this.#writtenPath)) return
      void this.#open(path)
    }
    this.#stop = combineCleanups(
      listenToWindow({ popstate: navigated, hashchange: navigated, pagehide: () => this.flush() }),
      mainSession.subscribe(({ opened }, before) => {
        if (opened?.scenario !== before.opened?.scenario) useNotices.getState().clearPageNotices()
        if (opened?.tree !== before.opened?.tree || opened?.cursor !== before.opened?.cursor) {
          useNotices.getState().clearStepNotices()
        }
        this.#onRunChange(opened)
      }),
      usePlayer.subscribe(({ steppingMode }, before) => {
        if (steppingMode !== before.steppingMode) this.#onViewSettingChange()
      }),
      mainView.subscribe(({ page, lens, logicalTime }, before) => {
        if (logicalTime !== before.logicalTime) this.#onViewSettingChange()
        if (lens !== before.lens) this.#onLayerChange(lens?.id)
        if (getPageKey(page) !== getPageKey(before.page)) useNotices.getState().clearPageNotices()
      }),
    )
    const openUrl = () => this.#open(getPathFromUrl())
    void (this.#lectures?.openFirstUrl(openUrl) ?? openUrl())
  }

  /** Lets `show` open any run or page, and then writes the result to the current history entry. */
  async replaceView(show: () => Promise<void>): Promise<void> {
    const navigationId = ++this.#navigationId
    clearTimeout(this.#writeTimer)
    this.#writeTimer = undefined
    this.#loading = false
    this.#isReplacingView = true
    await show()
    if (navigationId !== this.#navigationId) return
    this.#isReplacingView = false
    const { page } = mainView.getState()
    this.#syncedRun = mainSession.getState().opened
    if (page === undefined) return this.#syncedRun && this.#write('replace', this.#syncedRun)
    try {
      this.#replace(formatPagePath(page))
    } catch {
      // The browser is throttling URL updates. The next screen writes the URL again.
    }
  }

  stop(): void {
    this.#navigationId++
    this.#stop()
    clearTimeout(this.#writeTimer)
  }

  /** Performs the pending URL write immediately. */
  flush(): void {
    if (this.#writeTimer === undefined) return
    clearTimeout(this.#writeTimer)
    this.#writeTimer = undefined
    if (this.#syncedRun !== undefined && !this.#hasUrlChanged()) this.#write('replace', this.#syncedRun)
  }

  /**
   * Returns whether the user has changed the URL and this class has not received the event yet. The new URL must not be
   * overwritten.
   */
  #hasUrlChanged(): boolean {
    return this.#writtenPath !== undefined && getPathFromUrl() !== this.#writtenPath
  }

  // ---- From the URL to the session

  /** Opens a path. This supersedes any scenario that is still loading, for example from a file. */
  #open(found: string): Promise<void> {
    return startNavigation(() => this.#openPath(found))
  }

  async #openPath(found: string): Promise<void> {
    const navigationId = ++this.#navigationId
    this.#requestedPath = found
    this.#isReplacingView = false
    clearTimeout(this.#writeTimer)
    this.#writeTimer = undefined
    const path = found.length > MAX_LINK_LENGTH ? found : repairLinkPath(found)
    if (path === HOME_PATH) return this.#openHome()
    if (path === '/editor') return this.#openPage({ kind: 'editor' }, path)
    const rest = /^\/practice(\/.*|)$/.exec(path)?.[1]
    if (rest !== undefined) return this.#openPage({ kind: 'practice', rest }, path)
    if (this.#restoreUnlinkedRun(path)) return
    this.#loading = true
    const page = await (this.#lectures?.isLecturePath(path) ? this.#lectures.loadPage(path) : this.#findLabPage(path))
    if (navigationId !== this.#navigationId) return
    if (page !== undefined && 'kind' in page) return this.#openPage(page, path)
    const target = page ?? (await loadLinkTarget(path, this.#labs))
    if (navigationId !== this.#navigationId) return
    const shown = 'title' in target ? target : await this.#showTarget(target, navigationId)
    const openInEditor = 'title' in shown ? await findEditorForRefusedCode(shown.document) : undefined
    if (navigationId !== this.#navigationId) return
    if (openInEditor !== undefined) return this.replaceView(openInEditor)
    this.#loading = false
    const { opened } = mainSession.getState()
    // If the link failed and no run is open, show the lab's first scenario or the home page instead of an empty page.
    const fallback = this.#fallbackPath(path)
    if (opened === undefined) await this.#open(path === fallback ? HOME_PATH : fallback)
    else if ('title' in shown && mainView.getState().page?.kind === 'home') this.#openHome()
    if ('title' in shown) {
      const { title, lines, canRetry } = shown
      const action = canRetry ? { label: 'Try again', run: () => void this.#open(path) } : undefined
      showErrorNotice(title, lines, { clearsOnNavigation: true, action })
    }
    if (opened === undefined || mainView.getState().page !== undefined) return
    this.#syncedRun = opened
    // Make the URL match the screen. For example, the screen still shows the previous run if the link failed. One
    // exception: an old link whose step was renumbered still works, so it stays in the URL until the user steps.
    if ('title' in shown || !shown.hasMoved) this.#write('replace', opened)
    else this.#replace(path)
  }

  async #showTarget(target: LinkTarget, navigationId: number) {
    // This code was requested together with the lab, so it is usually loaded by now.
    const { showLinkTarget } = await loadLinkDisplay()
    return showLinkTarget(target, (show) => this.#applyIfCurrent(navigationId, show))
  }

  /** Applies a link's change to the session, unless a later navigation has started. Returns whether it was applied. */
  #applyIfCurrent(navigationId: number, show: () => void): boolean {
    if (navigationId !== this.#navigationId) return false
    this.#isApplyingUrl = true
    show()
    this.#isApplyingUrl = false
    this.#syncedRun = mainSession.getState().opened
    return true
  }

  #openHome(): void {
    this.#openPage({ kind: 'home' }, HOME_PATH)
  }

  /** Shows a page that is not a run, such as the home page. The current run is hidden but stays in the session. */
  #openPage(page: PageRoute, path: string): void {
    this.#loading = false
    stopPlayback()
    mainView.getState().showPage(page)
    this.#replace(path)
  }

  /** Replaces the path in the URL without adding a history entry. */
  #replace(path: string): void {
    if (path !== getPathFromUrl()) history.replaceState(null, '', `#${path}`)
    this.#writtenPath = getPathFromUrl()
  }

  /** Returns the lab page for a path of the form `/LAB/PAGE/…`. */
  async #findLabPage(path: string): Promise<PageRoute | undefined> {
    if (path.length > MAX_LINK_LENGTH) return undefined
    const [, lab = '', id = '', ...rest] = path.split('/')
    const named = this.#labs.find((candidate) => candidate.id === lab)
    // Request the code that shows a run in parallel with the lab's contents.
    if (named !== undefined) Promise.all([loadLabRunPage(), loadLinkDisplay()]).catch(() => undefined)
    // Ignore a load error here. The code that loads the rest of the lab reports it.
    const contents = named && (await loadLabWithContents(named).catch(() => undefined))
    return contents?.pages.some((page) => page.id === id) ? { kind: 'lab', lab, id, rest: rest.join('/') } : undefined
  }

  /** Writes the state of a lab page to the URL. Does nothing if another page is now shown. */
  savePageState(lab: string, id: string, rest: string): void {
    const { page } = mainView.getState()
    if (page?.kind !== 'lab' || page.lab !== lab || page.id !== id || page.rest === rest) return
    if (this.#hasUrlChanged()) return
    const path = `/${lab}/${id}${rest === '' ? '' : `/${rest}`}`
    mainView.getState().showPage({ ...page, rest })
    this.#replace(path)
  }

  /**
   * A scenario that is too large for a link has only a placeholder path in the URL. If `path` is the placeholder of the
   * open scenario, shows its run again and returns true.
   */
  #restoreUnlinkedRun(path: string): boolean {
    const { opened } = mainSession.getState()
    if (opened === undefined || path !== this.#unlinked?.path) return false
    if (opened.scenario !== this.#unlinked.scenario) return false
    this.#syncedRun = opened
    this.#writtenPath = path
    this.#loading = false
    mainView.getState().showPage(undefined)
    return true
  }

  /** Returns the fallback for an invalid link: the lab that it names, or else the home page. */
  #fallbackPath(path: string): string {
    const named = path.split('/')[1]
    return this.#labs.some(({ id }) => id === named) ? `/${named}` : HOME_PATH
  }

  // ---- From the session to the URL

  #onRunChange(opened: LoadedRun | undefined): void {
    if (opened === undefined || this.#isApplyingUrl || this.#isReplacingView) return
    const before = this.#syncedRun
    const isOtherRun =
      before === undefined ||
      opened.scenario !== before.scenario ||
      opened.tree !== before.tree ||
      opened.branch !== before.branch
    if (this.#loading) {
      // The user opened another run while a link was loading. The newer request wins.
      if (!isOtherRun) return
      this.#navigationId++
      this.#loading = false
    }
    if (isOtherRun) {
      this.flush()
      this.#syncedRun = opened
      const isFirst = before === undefined && this.#writtenPath !== HOME_PATH
      this.#write(isFirst || this.#isStillEditing() ? 'replace' : 'push', opened)
    } else {
      this.#syncedRun = opened
      // A link includes the stepping mode only in some cases, depending on the run's key steps. The end of the
      // recording can add key steps, so write the URL again.
      const hasEnded = before.isRecording && !opened.isRecording
      const isBehindPage = mainView.getState().page !== undefined
      if (!isBehindPage && (opened.cursor !== before.cursor || hasEnded)) this.#writeSoon()
    }
  }

  #onViewSettingChange(): void {
    if (!this.#loading && !this.#isReplacingView && mainView.getState().page === undefined) this.#writeSoon()
  }

  #writeSoon(): void {
    this.#writeTimer ??= setTimeout(() => this.flush(), URL_WRITE_INTERVAL_ms)
  }

  /** Entering or leaving a layer adds a history entry. */
  #onLayerChange(layer: string | undefined): void {
    this.flush()
    this.#layer = layer
    const { opened } = mainSession.getState()
    if (opened === undefined || this.#isApplyingUrl || this.#isReplacingView || mainView.getState().page !== undefined)
      return
    this.#syncedRun = opened
    this.#write('push', opened)
  }

  /**
   * Returns whether the latest edit continues the previous one, as during a slider drag. Such edits share one undo
   * entry, so they also share one browser history entry.
   */
  #isStillEditing(): boolean {
    const last = entryToUndo(mainSession.getState().undoHistory)
    return last !== undefined && last !== this.#lastUndoEntry && last.before === this.#lastUndoEntry?.before
  }

  #write(mode: 'push' | 'replace', opened: LoadedRun): void {
    const path = this.#pathOf(opened)
    this.#lastUndoEntry = entryToUndo(mainSession.getState().undoHistory)
    try {
      if (mode === 'push' && path !== getPathFromUrl()) history.pushState(null, '', `#${path}`)
      this.#replace(path)
      if (path === this.#unlinked?.path && history.state === null) history.replaceState(UNLINKED_HISTORY_STATE, '')
    } catch {
      // The browser is throttling URL updates. Try again later with the current step.
      this.#writtenPath = getPathFromUrl()
      this.#writeTimer ??= setTimeout(() => this.flush(), 10 * URL_WRITE_INTERVAL_ms)
    }
  }

  #pathOf(opened: LoadedRun): string {
    const path = formatLink(opened, this.#layer, steppingModeForLink(opened), mainView.getState().logicalTime)
    if (path !== undefined) return path
    const { scenario } = opened.tree.branch(opened.branch)
    const isNew = this.#unlinked?.scenario !== opened.scenario
    if (this.#stored !== scenario) {
      this.#stored = scenario
      import('./unlinkedScenario.ts')
        .then(({ keepUnlinkedScenario }) => keepUnlinkedScenario(scenario, isNew))
        .catch(() => showLoadErrorNotice('a part of the app'))
    }
    const placeholderPath = `/${opened.scenario.lab}`
    this.#unlinked = { path: placeholderPath, scenario: opened.scenario }
    return placeholderPath
  }
}

function getPathFromUrl(): string {
  const path = location.hash.slice(1)
  return path === '' ? HOME_PATH : path
}

/** Identifies a page, ignoring its URL state. Returns undefined while a run is shown. */
function getPageKey(page: PageRoute | undefined): string | undefined {
  if (page === undefined || page.kind === 'home') return page?.kind
  return page.kind === 'lab' ? `${page.lab}/${page.id}` : formatPagePath(page)
}
