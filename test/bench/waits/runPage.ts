import { common } from '../../e2e/locators/common.ts'
import { RECORDED_RUN } from '../phoneSession.ts'
import { slowDownCpu, timeUntilPainted, type Wait, withLaptop } from './wait.ts'

/** The time that a user needs to find an item in a node's menu. */
const MENU_READING_ms = 1000

/** The sum of two waits: from the click on Crash until the run is recorded, and from the key End until its causes show. */
const crashToConclusion = (lesson: string, step: number, node: string): Wait => ({
  name: `From a crash to its conclusion in ${lesson}*`,
  target: 0.5,
  measure: (build) =>
    withLaptop(build, async (page) => {
      await page.goto(`${build.site}#/${lesson.split('-')[0]}/${lesson}/${step}/x/key-steps`)
      await page.locator(`${RECORDED_RUN} [data-stage] [data-node="${node}"]`).first().click({ button: 'right' })
      await page.waitForTimeout(MENU_READING_ms)
      await slowDownCpu(page)
      const crash = () => common.crashItem(page).click()
      const recording_ms = await timeUntilPainted(page, crash, `body:has([data-branch="1"]) ${RECORDED_RUN}`)
      const conclusion = 'main:not(:has([aria-busy="true"])) [data-summary="outcome"]'
      return recording_ms + (await timeUntilPainted(page, () => page.keyboard.press('End'), conclusion))
    }),
})

/** From the request of a lesson, with an empty cache, until its figure is painted and responds to keys. */
const lessonReady = (lesson: string): Wait => ({
  name: `Until the lesson ${lesson} is ready*`,
  target: 0.7,
  measure: (build) =>
    withLaptop(build, async (page) => {
      await slowDownCpu(page)
      await page.goto(`${build.site}#/${lesson.split('-')[0]}/${lesson}`, { waitUntil: 'commit' })
      return page.evaluate(async (selector) => {
        while (!document.querySelector(selector)) await new Promise(requestAnimationFrame)
        await new Promise(requestAnimationFrame)
        return performance.now()
      }, `${RECORDED_RUN} [data-stage] svg [data-node]`)
    }),
})

const simulateDeliveryOrders: Wait = {
  name: 'Simulate the 24 delivery orders of a get*',
  measure: (build) =>
    withLaptop(build, async (page) => {
      await page.goto(`${build.site}#/quorum/quorum-new-then-old/12`)
      await page.locator(RECORDED_RUN).focus()
      await slowDownCpu(page)
      return timeUntilPainted(page, () => page.keyboard.press('w'), '[data-futures="done"]')
    }),
}

export const RUN_PAGE_WAITS: readonly Wait[] = [
  ...['chord-join-50', 'quorum-put-k14', 'mesos-two-frameworks', 'mapreduce-word-count'].map(lessonReady),
  crashToConclusion('chord-join-50', 3, '58'),
  crashToConclusion('quorum-put-k14', 4, 'N1'),
  crashToConclusion('mesos-two-frameworks', 6, 'master'),
  crashToConclusion('mapreduce-word-count', 10, 'w1'),
  simulateDeliveryOrders,
]
