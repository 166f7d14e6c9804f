import type { Scenario } from '../../engine/scenario/scenario.ts'
import { useClock } from '../../store/clock/clockState.ts'
import { showLoadErrorNotice } from '../../store/notices.ts'
import { getPositionWithStepClosed } from '../../store/player/openedStep.ts'
import { usePlayer } from '../../store/player/player.ts'
import { steppingModeToWriteInLink } from '../../store/player/steppingMode.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'
import { getRunOfMainSession, mainSession } from '../../store/session/session.ts'
import { entryToUndo, type UndoEntry } from '../../store/session/undoHistory.ts'
import { formatLink } from '../../store/url/link.ts'
import { mainView, showPageInMainView } from '../../store/view.ts'
import { TOO_LARGE_FOR_LINK_MARKER } from './linkTarget.ts'
import { formatPagePath } from './pagePath.ts'

/** The minimum time between two URL updates. Browsers allow only about 100 updates in 10 to 30 seconds. */
const URL_WRITE_INTERVAL_ms = 300

export const HOME_PATH = '/'

export function getPathFromUrl(): string {
  // The single file opens on its content.
  return (
    location.hash.slice(1) ||
    (import.meta.env.IS_SINGLE_FILE && document.documentElement.dataset.startPath) ||
    HOME_PATH
  )
}

/** Writes the open run or page to the URL and to the browser's history. */
export class UrlWriter {
  /** The last valid path that was written to the URL or opened from it. */
  writtenPath: string | undefined
  /**
   * The run that the URL describes. If a URL update is scheduled, this is the run that the URL will describe afterward.
   */
  syncedRun: LoadedRun | undefined
  /** The ID of the layer that is shown, or undefined for the whole run. */
  layer: string | undefined
  #writeTimer: ReturnType<typeof setTimeout> | undefined
  /** The scenario that was last stored because it is too large for a link, with the user's actions. */
  #stored: Scenario | undefined
  /** Set if the open scenario is too large for a link. `path` is the short placeholder that the URL shows instead. */
  #unlinked: { readonly path: string; readonly scenario: Scenario } | undefined
  /** The latest undo entry at the time of the last URL write. */
  #lastUndoEntry: UndoEntry | undefined

  readonly #formatPathOfView: (viewPath: string) => string

  /** @param formatPathOfView converts the path of a run or page to the path in the URL, which differs in a lecture. */
  constructor(formatPathOfView = (viewPath: string) => viewPath) {
    this.#formatPathOfView = formatPathOfView
  }

  writeSoon(): void {
    this.#writeTimer ??= setTimeout(() => {
      if (usePlayer.getState().targetKeyStep === undefined && !useClock.getState().isRunning) return this.flush()
      // A URL update would cost the animation a frame, and would name a step that the animation only passes.
      this.cancelScheduledWrite()
      this.writeSoon()
    }, URL_WRITE_INTERVAL_ms)
  }

  cancelScheduledWrite(): void {
    clearTimeout(this.#writeTimer)
    this.#writeTimer = undefined
  }

  /** Performs the pending URL write immediately. */
  flush(): void {
    if (this.#writeTimer === undefined) return
    this.cancelScheduledWrite()
    if (this.syncedRun !== undefined && !this.hasUrlChanged()) this.write('replace', this.syncedRun)
  }

  /**
   * Returns whether the user has changed the URL and the app has not received the event yet. The new URL must not be
   * overwritten.
   */
  hasUrlChanged(): boolean {
    return this.writtenPath !== undefined && getPathFromUrl() !== this.writtenPath
  }

  /** Replaces the path in the URL without adding a history entry. */
  replace(viewPath: string): void {
    const path = this.#formatPathOfView(viewPath)
    if (path !== getPathFromUrl()) history.replaceState(null, '', `#${path}`)
    this.writtenPath = getPathFromUrl()
  }

  /** Writes the run or page on screen to the current history entry. */
  writeCurrentView(): void {
    const { page } = mainView.getState()
    this.cancelScheduledWrite()
    this.syncedRun = getRunOfMainSession()
    if (page === undefined) return this.syncedRun && this.write('replace', this.syncedRun)
    try {
      this.replace(formatPagePath(page))
    } catch {
      // The browser is throttling URL updates. The next screen writes the URL again.
    }
  }

  /** Writes the state of a lab page to the URL. Does nothing if another page is now shown. */
  savePageState(lab: string, id: string, rest: string): void {
    const { page } = mainView.getState()
    if (page?.kind !== 'lab') return
    const isOpen = page.lab === lab && page.id === id
    if (!isOpen || page.rest === rest || this.hasUrlChanged()) return
    const changed = { ...page, rest }
    showPageInMainView(changed)
    this.replace(formatPagePath(changed))
  }

  /** Whether `path` is the placeholder that the URL shows for this scenario, because it is too large for a link. */
  isPlaceholderOf(path: string, scenario: Scenario): boolean {
    return path === this.#unlinked?.path && scenario === this.#unlinked.scenario
  }

  /**
   * Returns whether the latest edit continues the previous one, as during a slider drag. Such edits share one undo
   * entry, so they also share one browser history entry.
   */
  isStillEditing(): boolean {
    const last = entryToUndo(mainSession.getState().undoHistory)
    return last !== undefined && last !== this.#lastUndoEntry && last.before === this.#lastUndoEntry?.before
  }

  write(mode: 'push' | 'replace', opened: LoadedRun): void {
    const path = this.#pathOf(opened)
    this.#lastUndoEntry = entryToUndo(mainSession.getState().undoHistory)
    try {
      const shown = this.#formatPathOfView(path)
      if (mode === 'push' && shown !== getPathFromUrl()) history.pushState(null, '', `#${shown}`)
      this.replace(path)
      if (path === this.#unlinked?.path && history.state === null) history.replaceState(TOO_LARGE_FOR_LINK_MARKER, '')
    } catch {
      // The browser is throttling URL updates. Try again later with the current step.
      this.writtenPath = getPathFromUrl()
      this.#writeTimer ??= setTimeout(() => this.flush(), 10 * URL_WRITE_INTERVAL_ms)
    }
  }

  #pathOf(current: LoadedRun): string {
    const opened = getPositionWithStepClosed(current).run
    const path = formatLink(opened, this.layer, steppingModeToWriteInLink(opened), mainView.getState().logicalTime)
    if (path !== undefined) return path
    const { scenario } = opened.tree.branch(opened.branch)
    const isNew = this.#unlinked?.scenario !== opened.scenario
    if (this.#stored !== scenario) {
      this.#stored = scenario
      import('./unlinkedScenario.ts')
        .then(({ storeScenarioTooLargeForLink }) => storeScenarioTooLargeForLink(scenario, isNew))
        .catch(() => showLoadErrorNotice('a part of the app'))
    }
    const placeholderPath = `/${opened.scenario.lab}`
    this.#unlinked = { path: placeholderPath, scenario: opened.scenario }
    return placeholderPath
  }
}
