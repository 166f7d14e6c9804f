import type { Locator, Page } from '@playwright/test'
import { COURSE_TOPICS, type CourseTopic } from '../../src/labs/catalog.ts'
import { common } from './locators/common.ts'
import { home } from './locators/home.ts'
import { messages } from './locators/messages.ts'
import { sliderScreen } from './locators/quorum.ts'
import { findClippedPanes, keyObjectVisibility, listControls } from './support/firstScreen.ts'
import { expect, openAsUser, test, waitUntilReady } from './support/fixtures.ts'
import { openFirstLesson } from './support/header.ts'
import { lastStep, pressTo } from './support/stepping.ts'

test.use({ viewport: { width: 1366, height: 768 }, contextOptions: { reducedMotion: 'reduce' } })

const MAX_CONTROLS = 30
const DESKTOPS = [
  { width: 1280, height: 720 },
  { width: 1366, height: 768 },
  { width: 1920, height: 1080 },
]
const PHONE = { width: 390, height: 844 }

/** Waits until a run has been simulated, or a page has computed what it shows. */
async function lessonReady(page: Page) {
  await page.locator('main[data-recording=false], main [data-computed]').waitFor()
  // Some figures and the code editor load on demand.
  await expect(page.locator('[aria-busy=true], [data-protocol-editor]:not(:has(.cm-content))')).toHaveCount(0)
  await waitUntilReady(page)
}

async function openTopic(page: Page, topic: CourseTopic) {
  await openAsUser(page, '')
  await openFirstLesson(page, topic)
  await lessonReady(page)
}

async function resize(page: Page, size: typeof PHONE) {
  await page.setViewportSize(size)
  await waitUntilReady(page)
  await waitUntilReady(page)
}

/** On a phone, the key object may be taller than its pane, so only half of it must be visible without scrolling. */
async function isKeyObjectOneTapAway(page: Page): Promise<boolean> {
  const isShown = async () => (await page.evaluate(keyObjectVisibility)).some((share) => share >= 0.5)
  if (await isShown()) return true
  for (const tab of await page.locator('[data-toggle]:visible, [data-close-editor]:visible').all()) {
    await tab.click()
    await waitUntilReady(page)
    if (await isShown()) return true
  }
  return false
}

for (const topic of COURSE_TOPICS) {
  test(`the first screen of ${topic.id} has few controls and shows its key object`, async ({ page }) => {
    await openTopic(page, topic)
    const controls = await page.evaluate(listControls)
    expect(controls.length).toBeGreaterThan(0)
    const others = controls.filter((name) => !messages.levelsOfDetail.includes(name))
    expect.soft(others.length, others.join(' | ')).toBeLessThanOrEqual(MAX_CONTROLS)

    for (const size of DESKTOPS) {
      await resize(page, size)
      const distinctShares = async () => [...new Set(await page.evaluate(keyObjectVisibility))]
      // A figure is laid out again after its box has changed size.
      const poll = expect.configure({ soft: true }).poll
      await poll(distinctShares, `visible share of the key object at ${size.width} px`).toEqual([1])
      await poll(() => page.evaluate(findClippedPanes), `clipped panes at ${size.width} px`).toEqual([])
    }

    await resize(page, PHONE)
    expect(await isKeyObjectOneTapAway(page), 'the key object on a phone').toBe(true)
  })
}

test('the checks detect an extra control, and a key object that a scrolling pane clips', async ({ page }) => {
  await openTopic(page, COURSE_TOPICS[0])
  // This button appears only when the code of the menus has loaded.
  await expect(common.settings(page)).toBeVisible()
  const controls = await page.evaluate(listControls)
  expect(await page.evaluate(findClippedPanes)).toEqual([])
  await page.evaluate(() => {
    const pane = document.createElement('div')
    pane.dataset.pane = 'test'
    pane.style.cssText = 'position: fixed; top: 0; height: 100px; overflow: auto'
    const button = pane.appendChild(document.createElement('button'))
    button.dataset.keyObject = ''
    button.style.cssText = 'display: block; width: 50px; height: 400px'
    document.body.append(pane)
  })
  expect(await page.evaluate(listControls)).toHaveLength(controls.length + 1)
  expect(await page.evaluate(findClippedPanes)).toEqual(['test hides 300 px'])
  expect(await page.evaluate(keyObjectVisibility)).toEqual([1, expect.closeTo(0.25, 1)])
  await page.locator('[data-pane=test]').evaluate((pane) => pane.remove())
})

test.describe('from the home page', () => {
  /** Clicks a link of the home page, then presses → until the goal shows. Returns the number of actions. */
  async function countActions(page: Page, link: Locator, isReached: () => Promise<boolean>) {
    await openAsUser(page, '')
    await link.click()
    await lessonReady(page)
    let actions = 1
    for (; actions <= 12 && !(await isReached()); actions++) {
      const step = await page.locator('main').getAttribute('data-step')
      await page.keyboard.press('ArrowRight')
      await expect(page.locator('main')).not.toHaveAttribute('data-step', step)
      await waitUntilReady(page)
    }
    return actions
  }

  test('the whole finger table of node 80 takes at most 3 actions', async ({ page }) => {
    await openAsUser(page, '')
    await home.lesson(page, 'chord', 1).click()
    await lessonReady(page)
    await pressTo(page, 'End', await lastStep(page))
    const entries = page.locator('[data-fingers="80"]:visible [data-field=node] b')
    await expect(entries).toHaveText(['96', '96', '96', '96', '96', '112', '20'].map((id) => new RegExp(id)))
    expect(await page.evaluate(keyObjectVisibility)).toEqual([1])
  })

  test('a stale read with its reason takes at most 3 actions', async ({ page }) => {
    await openAsUser(page, '')
    await home.lesson(page, 'quorum', 0).click()
    await lessonReady(page)
    await expect(home.staleReadWithReason(page)).toBeHidden()
    await sliderScreen.slider(page, 'R').fill('1')
    await expect(page.locator('[data-worst-case=stale]')).toBeVisible()
    await expect(home.staleReadWithReason(page)).toBeVisible()
  })

  test('key → [values] at every reducer takes at most 8 actions', async ({ page }) => {
    // One word of each reducer.
    const isGrouped = async (word: string) => (await page.locator(`[data-word="${word}"] [data-pill] text`).count()) > 0
    const isReached = async () => (await Promise.all(['a', 'rose', 'to'].map(isGrouped))).every(Boolean)
    expect(await countActions(page, home.lesson(page, 'mapreduce', 0), isReached)).toBeLessThanOrEqual(8)
  })

  test('equal dominant shares take at most 10 actions', async ({ page }) => {
    const equalShares = page.locator('[data-dominant-shares][data-equal=true]').filter({ hasText: '67%' })
    expect(await countActions(page, home.lesson(page, 'mesos', 1), () => equalShares.isVisible())).toBeLessThanOrEqual(
      10,
    )
  })
})
