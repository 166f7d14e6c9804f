import type { Page } from '@playwright/test'
import { median } from '../measure.ts'
import { type Build, slowDownCpu, timeUntilPainted, type Wait, withLaptop } from './wait.ts'

const TYPED_TEXT = ' So two quorums overlap.'
const TIME_BETWEEN_KEYS_ms = 150
/** A lecturer speaks between two presses. */
const TIME_BETWEEN_SCREENS_ms = 1_500
const STOP_COUNT = 15

const clickButton = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click()

/** Runs in the browser. Resolves to the time since the start of the navigation, once the overview has been painted. */
async function waitForOverview(): Promise<number> {
  do await new Promise(requestAnimationFrame)
  while (!document.querySelector('main[data-lecture] li svg'))
  await new Promise((resolve) => setTimeout(resolve))
  return performance.now()
}

const openOverview = (build: Build, id: string): Promise<number> =>
  withLaptop(build, async (page) => {
    await slowDownCpu(page)
    await page.goto(`${build.site}#/${id}`, { waitUntil: 'commit' })
    return page.evaluate(waitForOverview)
  })

const clickOverview = (build: Build, id: string): Promise<number> =>
  withLaptop(build, async (page) => {
    await page.goto(`${build.site}#/teach`, { waitUntil: 'networkidle' })
    await slowDownCpu(page)
    return timeUntilPainted(page, () => page.locator(`main a[href="#/${id}"]`).first().click(), 'main[data-lecture]')
  })

const typeHeadline = (build: Build, id: string): Promise<number> =>
  withLaptop(build, async (page) => {
    await page.goto(`${build.site}#/${id}`)
    await clickButton(page, 'Edit')
    await page.frameLocator('iframe').getByTestId('narration').waitFor()
    await page.getByRole('textbox', { name: 'Headline' }).click()
    await page.keyboard.press('ControlOrMeta+End')
    await page.waitForLoadState('networkidle')
    await slowDownCpu(page)
    const times_ms: number[] = []
    for (const key of TYPED_TEXT) {
      times_ms.push(await timeUntilPainted(page, () => page.keyboard.press(key), '[data-headline]'))
      await page.waitForTimeout(TIME_BETWEEN_KEYS_ms)
    }
    return median(times_ms)
  })

/** Runs in the browser. Measures each press of → that leads to another stop, until that stop has been painted. */
function startTimingStops(): { readonly times_ms: number[]; isLoading: boolean } {
  const state = { times_ms: [] as number[], isLoading: false }
  // The URL names a stop once its figure has reached the screen's step.
  const readStop = () => location.hash.split('/')[3]
  const isReady = () => [...document.querySelectorAll('main[data-ready="true"]')].some((main) => main.checkVisibility())
  let [stop, pressed_ms] = [readStop(), 0]
  addEventListener('keydown', ({ timeStamp }) => (pressed_ms = timeStamp), { capture: true })
  requestAnimationFrame(function check() {
    requestAnimationFrame(check)
    state.isLoading = !isReady() || document.querySelector('main[inert]') !== null
    if (readStop() === stop || state.isLoading) return
    stop = readStop()
    // The title screen of a section is not a stop.
    if (!document.querySelector('main[data-section]'))
      setTimeout(() => state.times_ms.push(performance.now() - pressed_ms))
  })
  return state
}

const presentStops = (build: Build, id: string): Promise<number> =>
  withLaptop(build, async (page) => {
    await page.goto(`${build.site}#/${id}`)
    await clickButton(page, 'Present')
    await page.locator('main[data-section]').waitFor()
    await page.waitForURL(/screen/)
    await slowDownCpu(page)
    const timing = await page.evaluateHandle(startTimingStops)
    for (;;) {
      await page.waitForTimeout(TIME_BETWEEN_SCREENS_ms)
      const { times_ms, isLoading } = await timing.jsonValue()
      if (times_ms.length >= STOP_COUNT) return median(times_ms)
      if (!isLoading) await page.keyboard.press('ArrowRight')
    }
  })

export const LECTURE_WAITS: readonly Wait[] = [
  { name: 'A key in the lecture editor*', target: 0.4, measure: (build) => typeHeadline(build, 'lecture-1') },
  {
    name: 'Lecture 1’s overview from the Teach page*',
    target: 0.5,
    measure: (build) => clickOverview(build, 'lecture-1'),
  },
  { name: 'Lecture 1’s overview from a link*', measure: (build) => openOverview(build, 'lecture-1') },
  { name: 'Lecture 2’s overview from a link*', measure: (build) => openOverview(build, 'lecture-2') },
  { name: 'Lecture 1’s next stop*', target: 0.5, rounds: 1, measure: (build) => presentStops(build, 'lecture-1') },
  { name: 'Lecture 2’s next stop*', rounds: 1, measure: (build) => presentStops(build, 'lecture-2') },
]
