import type { Page } from '@playwright/test'
import { COURSE_TOPICS } from '../../src/labs/catalog.ts'
import { common } from './locators/common.ts'
import { topicPage } from './locators/topics.ts'
import { expectNoViolations } from './support/accessibility.ts'
import { watchRenders } from './support/countRenders.ts'
import { expect, open, openAsUser, showPanel, test, waitUntilReady } from './support/fixtures.ts'
import { openFirstLesson, openSettingsFromMainMenu } from './support/header.ts'
import { lastStep } from './support/stepping.ts'

const LAPTOP = { width: 1366, height: 768 }
test.use({ viewport: LAPTOP, contextOptions: { reducedMotion: 'reduce' } })

const figureBox = (page: Page) => page.locator('[data-figure]').boundingBox()

/** The pictograms, the map and the choice of a quorum are a part of the quorum sliders' figure. */
async function figureShare(page: Page) {
  const area = await page
    .locator('[data-figure], [data-invitation], aside:has([data-tradeoff])')
    .evaluateAll((parts) =>
      parts.map((part) => part.getBoundingClientRect()).reduce((sum, { width, height }) => sum + width * height, 0),
    )
  return area / (LAPTOP.width * LAPTOP.height)
}

const openPanels = (page: Page) =>
  page
    .locator('[data-toggle][aria-pressed="true"]')
    .evaluateAll((toggles) => toggles.map(({ dataset }) => dataset.toggle))

test('the panels start closed, share one place, and are remembered in other lessons', async ({ page }) => {
  await open(page, '#/chord/chord-join-50/11')
  await expect(common.sidebar(page)).toHaveCount(0)
  await showPanel(page, 'Code')
  await expect(common.pseudocode(page)).toBeVisible()
  await showPanel(page, 'State', 'State')
  await showPanel(page, 'Messages')
  await expect(common.nodePanel(page, 58)).toBeVisible()
  await expect(common.pseudocode(page)).toHaveCount(0)
  await expectNoViolations(page, 'State and Messages')

  await open(page, '#/raft/raft-election/3')
  await page.reload()
  await waitUntilReady(page)
  expect(await openPanels(page)).toEqual(['State', 'Messages'])
  await common.closePanel(page).click()
  await expect(common.panelToggle(page, 'State')).toBeFocused()
  await page.reload()
  await waitUntilReady(page)
  expect(await openPanels(page)).toEqual(['Messages'])
})

test('the figure of each topic’s first run has 65% of the window, or 50% beside a panel', async ({ page }) => {
  const measured = []
  for (const topic of COURSE_TOPICS) {
    const { id } = topic
    await openAsUser(page, '')
    await openFirstLesson(page, topic)
    await page.locator('main[data-recording=false], main [data-computed]').waitFor()
    await waitUntilReady(page)
    // Some topics begin with a page or an editor, which have no panels.
    if ((await page.locator('main:not(:has([data-protocol-editor])) [data-figure]').count()) === 0) continue
    measured.push(id)
    const hasPanel = (await openPanels(page)).length > 0
    expect.soft(await figureShare(page), id).toBeGreaterThanOrEqual(hasPanel ? 0.5 : 0.65)
    // The quorum sliders have a panel of their own, in which the figure shares its column with the sliders.
    if ((await common.panelToggles(page).count()) === 0) continue
    await showPanel(page, 'Checks')
    expect.soft(await figureShare(page), `${id} with a panel`).toBeGreaterThanOrEqual(0.5)
    await common.closePanel(page).click()
  }
  expect(measured.length).toBeGreaterThan(COURSE_TOPICS.length / 2)
})

test('the figure keeps its box from step to step', async ({ page }) => {
  await open(page, '#/chord/chord-join-50')
  const box = await figureBox(page)
  for (let step = 1; step <= 16; step++) {
    await common.stepForward(page).click()
    await expect(page.locator('main')).toHaveAttribute('data-step', String(step))
    expect(await figureBox(page)).toEqual(box)
  }
})

test('a closed Invariants panel counts the violations on its toggle', async ({ page }) => {
  await open(page, '#/quorum/quorum-stale-read/1')
  await expect(common.panelToggle(page, 'Checks')).not.toContainText(/\d/)
  await page.keyboard.press('End')
  await expect(common.panelToggle(page, 'Checks')).toContainText(/\d/)
})

test('on a phone, the sentence comes first, Next and the whole title stay in view, and the menu opens Topics and Settings', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 })
  await open(page, '#/chord/chord-join-50/6')
  expect((await figureBox(page)).y).toBeGreaterThan((await common.narration(page).boundingBox()).y)
  await expect(page.getByRole('banner').getByRole('button')).toHaveCount(3)
  const title = page.locator('[data-scenario-picker] > span')
  expect(await title.evaluate((text) => text.scrollHeight - text.clientHeight)).toBeLessThanOrEqual(1)

  await openSettingsFromMainMenu(page)
  await expect(common.settingsMenu(page)).toBeInViewport({ ratio: 1 })
  await page.keyboard.press('Escape')
  await expect(common.moreMenu(page)).toBeFocused()

  await showPanel(page, 'State')
  await expect(common.stepForward(page)).toBeInViewport({ ratio: 1 })

  await common.moreMenu(page).click()
  await common.topicsItem(page).click()
  await page.locator('[role="menuitem"][href="#/topics/quorum"]').click()
  await expect(topicPage.page(page, 'quorum')).toBeVisible()
})

test.describe('the frame stands still', () => {
  test.use({ fresh: true })

  for (const lesson of ['chord-join-50', 'quorum-put-k14', 'mesos-two-frameworks', 'mapreduce-word-count'])
    test(`a press in ${lesson} renders nothing in the header, the menus or a closed panel`, async ({ page }) => {
      const countRenders = await watchRenders(page)
      await page.emulateMedia({ reducedMotion: 'reduce' })
      await openAsUser(page, `#/${lesson.split('-')[0]}/${lesson}`)
      await expect(page.locator('main')).toHaveAttribute('data-recording', 'false')
      // The header loads its menus when the page is idle.
      await page.waitForLoadState('networkidle')
      const main = page.locator('main')
      const length = await lastStep(page)
      const presses = []
      for (
        let step = await main.getAttribute('data-step');
        step !== String(length);
        step = await main.getAttribute('data-step')
      ) {
        const counts = await countRenders(async () => {
          await page.keyboard.press('ArrowRight')
          await expect(main).not.toHaveAttribute('data-step', step)
        })
        presses.push(counts)
      }
      expect(presses.length).toBeGreaterThan(4)
      for (const counts of presses) expect(counts).toMatchObject({ header: 0, menus: 0, panels: 0 })
      expect(Math.min(...presses.map(({ figure }) => figure))).toBeGreaterThan(0)
      // The last press also brings the summary.
      if (lesson === 'chord-join-50') expect(Math.max(...presses.slice(0, -1).map(({ rest }) => rest))).toBeLessThan(30)
    })
})

test('a phone shows one panel at a time', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 })
  await open(page, '#/mapreduce/mapreduce-hdfs-blocks')
  for (const panel of ['Code', 'Messages', 'Checks', 'Messages']) {
    await page.locator(`[data-toggle="${panel}"]`).click()
    expect(await openPanels(page)).toEqual([panel])
    await expect(page.locator('main > aside, [data-messages]')).toHaveCount(1)
    expect((await figureBox(page)).height).toBeGreaterThan(220)
  }
})

test.describe('a slow connection', () => {
  test.use({ fresh: true })

  test('the home page says that it is loading', async ({ page }) => {
    const { promise: arrival, resolve: arrive } = Promise.withResolvers()
    await page.route('**/assets/*.js', async (route) => {
      await arrival
      await route.continue()
    })
    await page.goto('.', { waitUntil: 'commit' })
    const readText = () => page.locator('#root').evaluate((root) => getComputedStyle(root, '::before').content)
    await expect.poll(readText).toMatch(/Loading/)
    arrive()
    await expect(page.locator('main')).toBeVisible()
    expect(await readText()).toBe('none')
  })
})
