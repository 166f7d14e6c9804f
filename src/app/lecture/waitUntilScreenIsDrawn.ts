import { isLiveSystemPage } from '../../engine/lecture/lecture.ts'
import { PAGE_RESULTS_CALCULATOR_LOADERS } from '../../page-models/resultCalculators.ts'
import { whenRunMeetsCondition } from '../../store/player/steppingMode.ts'
import { mainView } from '../../store/view.ts'
import { finishAnimations } from '../shell/dom.ts'

/**
 * A screen counts as drawn once its elements have not changed for this long. A lab page needs a longer wait than a run,
 * because it pauses between parts of its computation.
 */
const QUIET_ms = { run: 60, page: 300, live: 2_000 } as const
/** A page that never stops changing must not block an export. */
const MAX_WAIT_ms = 30_000
const POLL_INTERVAL_ms = 30

const BUSY_SELECTOR =
  'main[aria-busy="true"], main :is([aria-busy="true"], [data-running="true"], [data-measured="false"]), [data-formula-slot][aria-busy], [data-loading-panel]'

/** Resolves when the run or page on screen has its results and has stopped moving, or when `isWanted` turns false. */
export async function waitUntilScreenIsDrawn(isWanted: () => boolean): Promise<void> {
  const { page } = mainView.getState()
  if (page === undefined) await whenRunMeetsCondition(({ isRecording }) => !isRecording || !isWanted())
  else if (page.kind === 'lab') await (await PAGE_RESULTS_CALCULATOR_LOADERS[`${page.lab}/${page.id}`]?.())?.(page.rest)
  await document.fonts.ready
  const start_ms = performance.now()
  const isLive = page?.kind === 'lab' && isLiveSystemPage(page.id)
  const quiet_ms = isLive ? QUIET_ms.live : page?.kind === 'lab' ? QUIET_ms.page : QUIET_ms.run
  let lastChange_ms = start_ms
  let lastMarkup: string | undefined
  while (isWanted() && performance.now() - start_ms < MAX_WAIT_ms) {
    await new Promise((resolve) => setTimeout(resolve, POLL_INTERVAL_ms))
    finishAnimations()
    const main = [...document.querySelectorAll('main[data-ready]')].find((element) => element.checkVisibility())
    // A live system never stops changing, so it only has to run for a while.
    const markup = isLive ? main?.querySelector('[data-live-node]')?.tagName : main?.outerHTML
    if (markup === undefined || markup !== lastMarkup || isComputing()) lastChange_ms = performance.now()
    else if (performance.now() - lastChange_ms >= quiet_ms) return
    lastMarkup = markup
  }
}

function isComputing(): boolean {
  const progressBars = [...document.querySelectorAll<HTMLProgressElement>('main progress:not([data-running])')]
  // A formula requests its fonts only when it has been typeset.
  if (document.fonts.status === 'loading') return true
  return document.querySelector(BUSY_SELECTOR) !== null || progressBars.some(({ position }) => position < 1)
}
