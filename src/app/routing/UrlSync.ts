import type { Lab } from '../../labs/lab.ts'
import { useNotices } from '../../store/notices.ts'
import { useOpenedStep } from '../../store/player/openedStep.ts'
import { usePlayer } from '../../store/player/player.ts'
import { useCurrentLectureStopStore } from '../../store/presentedStop.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'
import { getRunOfMainSession, mainSession } from '../../store/session/session.ts'
import { isRunPageOpen, mainView, type PageRoute } from '../../store/view.ts'
import { combineCleanups, listenToWindow } from '../../ui/dom/listenToWindow.ts'
import { formatPagePath } from './pagePath.ts'
import { type LectureUrlHandlers, UrlPathOpener } from './UrlPathOpener.ts'
import { HOME_PATH, UrlWriter } from './UrlWriter.ts'

/** Dismisses the notices about a step, run or page when the user leaves it. Returns a function that stops this. */
function clearNoticesOnNavigation(): () => void {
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

/**
 * Keeps the URL and the session in sync, in both directions. Moving within a run replaces the current history entry.
 * Opening another scenario or branch adds an entry, so that the Back button returns to the previous one.
 */
export class UrlSync {
  readonly writer: UrlWriter
  readonly opener: UrlPathOpener

  constructor(labs: readonly Lab[], lectures?: LectureUrlHandlers) {
    this.writer = new UrlWriter(lectures?.formatPathOfView)
    this.opener = new UrlPathOpener(labs, lectures, this.writer)
  }

  /** Opens the current URL and starts to listen for changes. Returns a function that stops listening. */
  start(): () => void {
    const { opener, writer } = this
    const navigated = () => opener.openChangedUrl()
    let isStopped = false
    const stop = combineCleanups(
      () => {
        isStopped = true
      },
      () => opener.cancel(),
      () => writer.cancelScheduledWrite(),
      listenToWindow({ popstate: navigated, hashchange: navigated, pagehide: () => writer.flush() }),
      clearNoticesOnNavigation(),
      mainSession.subscribe(({ opened }) => this.#onRunChange(opened)),
      useOpenedStep.subscribe(() => this.#onViewSettingChange()),
      usePlayer.subscribe(({ steppingMode }, before) => {
        if (steppingMode !== before.steppingMode) this.#onViewSettingChange()
      }),
      mainView.subscribe(({ lens, logicalTime }, before) => {
        if (logicalTime !== before.logicalTime) this.#onViewSettingChange()
        if (lens !== before.lens) this.#onLayerChange(lens?.id)
      }),
    )
    // In development, React starts and stops an effect once before it runs it. Two loads of the URL would race.
    queueMicrotask(() => isStopped || opener.openFirstUrl())
    return stop
  }

  #onRunChange(opened: LoadedRun | undefined): void {
    const { opener, writer } = this
    if (opened === undefined || opener.isApplyingUrl || opener.isReplacingView) return
    const before = writer.syncedRun
    const isOtherRun =
      before === undefined ||
      opened.scenario !== before.scenario ||
      opened.tree !== before.tree ||
      opened.branch !== before.branch
    if (opener.isLoading) {
      // The user opened another run while a link was loading. The newer request wins.
      if (!isOtherRun) return
      opener.cancel()
    }
    if (isOtherRun) {
      writer.flush()
      writer.syncedRun = opened
      const isFirst = before === undefined && writer.writtenPath !== HOME_PATH
      // A chapter is one history entry, because an earlier attempt would not fit the screen that is shown by then.
      const { isStudying } = useCurrentLectureStopStore.getState()
      writer.write(isFirst || isStudying || writer.isStillEditing() ? 'replace' : 'push', opened)
    } else {
      writer.syncedRun = opened
      // Write the URL again when the recording ends. The finished run may have more key steps, and the key steps
      // determine whether the link includes the stepping mode.
      const hasEnded = before.isRecording && !opened.isRecording
      const isBehindPage = !isRunPageOpen()
      if (isBehindPage) return
      if (opened.cursor !== before.cursor || hasEnded) writer.writeSoon()
      // Until this write, a reload would open the step in the wrong mode. So wait only for the other subscribers, one of
      // which may change the mode.
      if (hasEnded) queueMicrotask(() => writer.flush())
    }
  }

  #onViewSettingChange(): void {
    const { opener, writer } = this
    if (!opener.isLoading && !opener.isReplacingView && isRunPageOpen()) writer.writeSoon()
  }

  /** Entering or leaving a layer adds a history entry. */
  #onLayerChange(layer: string | undefined): void {
    const { opener, writer } = this
    writer.flush()
    writer.layer = layer
    const opened = getRunOfMainSession()
    if (opened === undefined || opener.isApplyingUrl || opener.isReplacingView || !isRunPageOpen()) return
    writer.syncedRun = opened
    writer.write('push', opened)
  }
}
