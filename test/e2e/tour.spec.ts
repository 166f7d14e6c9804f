import type { Browser, Locator, Page } from '@playwright/test'
import { INTRO_TOUR_ITEMS } from '../../src/app/tour/tourParts.ts'
import { common } from './locators/common.ts'
import { home } from './locators/home.ts'
import { TOUR_COMMAND, tour } from './locators/tour.ts'
import { expectNoViolations } from './support/accessibility.ts'
import { expect, open, test, waitUntilReady } from './support/fixtures.ts'
import { findLayoutProblems } from './support/layoutProblems.ts'
import { expectStep, pressTo } from './support/stepping.ts'

const START = '#/chord/chord-join-50/0'

/** Returns the locators of the parts that the tour reveals, in the order in which they appear. */
const parts = (page: Page) =>
  [
    { name: 'timeline', at: 1, part: common.timeline(page) },
    { name: 'code', at: 3, part: common.panelToggle(page, 'Code').filter({ visible: true }) },
    { name: 'state', at: 7, part: common.panelToggle(page, 'State').filter({ visible: true }) },
    { name: 'checks', at: 11, part: common.panelToggle(page, 'Checks').filter({ visible: true }) },
    { name: 'actions', at: 16, part: common.moreActions(page) },
    { name: 'header', at: 16, part: page.getByRole('banner') },
  ].map((entry) => ({ ...entry, says: INTRO_TOUR_ITEMS.find(({ name }) => name === entry.name).words }))

/** Opens the home page as a first-time visitor, and returns its Start link. */
async function openAsNewVisitor(browser: Browser, options: Parameters<Browser['newContext']>[0] = {}) {
  const context = await browser.newContext({ reducedMotion: 'reduce', ...options })
  const page = await context.newPage()
  await open(page, '')
  return { context, page, start: home.start(page) }
}

const boxOf = (part: Locator) => part.evaluate((item) => JSON.stringify(item.getBoundingClientRect()))

test('the tour starts with only the ring, reveals each part when it becomes useful, and runs only once', async ({
  browser,
}) => {
  const { context, page } = await openAsNewVisitor(browser)
  await page.keyboard.press('ArrowRight')
  await expectStep(page, 0)
  await waitUntilReady(page)
  await expect(tour.keyPrompt(page)).toBeVisible()
  for (const { part } of parts(page)) await expect(part).toHaveCount(0)
  const timeline = await boxOf(page.locator('[data-part="timeline"]'))

  for (let step = 1; step <= 16; step++) {
    await pressTo(page, 'ArrowRight', step)
    for (const { at, says, part } of parts(page)) {
      await expect(part).toHaveCount(at <= step ? 1 : 0)
      await expect(page.getByText(says)).toHaveCount(at === step ? 1 : 0)
    }
    if (parts(page).some(({ at }) => at === step)) {
      await expectNoViolations(page, `step ${step}`)
      expect(await page.evaluate(findLayoutProblems), `step ${step}`).toEqual([])
    }
  }
  expect(await boxOf(page.locator('[data-part="timeline"]'))).toBe(timeline)
  await pressTo(page, 'ArrowLeft', 15)
  await expect(page.locator('html')).not.toHaveAttribute('data-first-minute')

  await open(page, START)
  await page.reload()
  await waitUntilReady(page)
  await expect(page.getByRole('banner')).toBeVisible()

  await page.keyboard.press('/')
  await page.getByRole('combobox').fill(TOUR_COMMAND)
  await page.keyboard.press('Enter')
  await expect(page.getByRole('banner')).toHaveCount(0)
  await page.keyboard.press('Escape')
  for (const { part } of parts(page)) await expect(part).toBeVisible()
  await context.close()
})

test('on a phone, the tour reveals the toggles one by one, and Skip shows everything', async ({ browser }) => {
  const phone = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true }
  const { context, page, start } = await openAsNewVisitor(browser, phone)
  await start.tap()
  await expectStep(page, 0)
  const tap = tour.tapPrompt(page)
  await tap.tap()
  await expectStep(page, 1)
  await expect(tap).toHaveCount(0)
  await expect(common.stepForward(page)).toBeFocused()
  for (let step = 2; step <= 7; step++) await common.stepForward(page).tap()
  await expectStep(page, 7)
  const panes = common.panelToggles(page).getByRole('button')
  const paneIds = () => panes.evaluateAll((tabs) => tabs.map((tab) => tab.dataset.toggle))
  await expect.poll(paneIds).toEqual(['Code', 'State', 'Messages'])
  // Ignore the small text: key numbers are always small on a phone.
  const problems = await page.evaluate(findLayoutProblems)
  expect(problems.filter((problem) => !problem.startsWith('words of'))).toEqual([])
  await tour.skip(page).tap()
  await expect.poll(paneIds).toEqual(['Code', 'State', 'Messages', 'Checks'])
  await context.close()
})

test('returning visitors, and visitors who follow a link to another step or lab, skip the tour', async ({
  browser,
  page,
}) => {
  await open(page, START)
  await expect(page.getByRole('banner')).toBeVisible()
  for (const route of ['#/chord/chord-join-50/8', '#/mesos']) {
    const other = await openAsNewVisitor(browser)
    await other.page.goto(`./${route}`)
    await other.page.reload()
    await expect(other.page.locator('main')).toHaveAttribute('data-step')
    await expect(other.page.getByRole('banner')).toBeVisible()
    await open(other.page, START)
    await expect(other.page.getByRole('banner')).toBeVisible()
    await other.context.close()
  }
})
