import { isLiveSystemPage } from '../../engine/lecture/lecture.ts'
import { PAGE_RESULTS_CALCULATOR_LOADERS } from '../../page-models/resultCalculators.ts'
import { whenRunMeetsCondition } from '../../store/player/steppingMode.ts'
import { mainView } from '../../store/view.ts'
import { finishAnimations, whenPainted } from '../shell/dom.ts'

/** A live system never stops changing, so it only has to run for a while. */
const LIVE_RUNNING_ms = 2_000
/** A page that never stops changing must not block an export. */
const MAX_WAIT_ms = 30_000

/** A part of a screen that waits for a timer, a worker or a download must match this selector meanwhile. */
const BUSY_SELECTOR =
  'main[aria-busy="true"], main :is([aria-busy="true"], [data-running="true"]), [data-formula-slot][aria-busy], [data-loading-panel]'

/** Resolves when the run or page on screen has its results and has stopped moving, or when `isWanted` turns false. */
export async function waitUntilScreenIsDrawn(isWanted: () => boolean): Promise<void> {
  const { page } = mainView.getState()
  if (page === undefined) await whenRunMeetsCondition(({ isRecording }) => !isRecording || !isWanted())
  else if (page.kind === 'lab') await (await PAGE_RESULTS_CALCULATOR_LOADERS[`${page.lab}/${page.id}`]?.())?.(page.rest)
  const deadline_ms = performance.now() + MAX_WAIT_ms
  const isOver = () => !isWanted() || performance.now() > deadline_ms
  if (page?.kind !== 'lab' || !isLiveSystemPage(page.id)) return waitForUnchangedFrame(isOver)
  while (!isOver() && !findVisibleMain()?.querySelector('[data-live-node]')) await whenPainted()
  await new Promise((resolve) => setTimeout(resolve, LIVE_RUNNING_ms))
}

/** A layout measures in one frame and adapts in the next, so a frame without any change shows the final layout. */
async function waitForUnchangedFrame(isOver: () => boolean): Promise<void> {
  let hasChanged = true
  const observer = new MutationObserver(() => {
    hasChanged = true
  })
  observer.observe(document.body, { subtree: true, childList: true, attributes: true, characterData: true })
  while (!isOver()) {
    finishAnimations()
    await whenPainted()
    const isBusy = findVisibleMain() === undefined || isComputing()
    if (!hasChanged && !isBusy) break
    hasChanged = isBusy
  }
  observer.disconnect()
}

const findVisibleMain = (): Element | undefined =>
  [...document.querySelectorAll('main[data-ready]')].find((element) => element.checkVisibility())

function isComputing(): boolean {
  const progressBars = [...document.querySelectorAll<HTMLProgressElement>('main progress:not([data-running])')]
  // A formula requests its fonts only when it has been typeset.
  if (document.fonts.status === 'loading') return true
  return document.querySelector(BUSY_SELECTOR) !== null || progressBars.some(({ position }) => position < 1)
}
