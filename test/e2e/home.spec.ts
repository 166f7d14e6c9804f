import { COURSE_TOPICS } from '../../src/labs/catalog.ts'
import { common } from './locators/common.ts'
import { home } from './locators/home.ts'
import { topicPage } from './locators/topics.ts'
import { expect, open, test, waitUntilReady } from './support/fixtures.ts'
import { expectStep } from './support/stepping.ts'

test('the home page links to every topic and lecture, and core topics have a thumbnail', async ({ page }) => {
  await open(page, '')
  await expect(page.locator('main [data-topic]')).toHaveCount(COURSE_TOPICS.length)
  for (const { id, chapter } of COURSE_TOPICS) {
    await expect(home.topic(page, id)).toHaveAttribute('href', `#/topics/${id}`)
    if (chapter) await expect(home.topicCard(page, id).locator('svg text').first()).toBeVisible()
  }
  await page.locator('[data-lecture-card="lecture-2"]').click()
  await expect(page.locator('main')).toHaveAttribute('data-lecture', 'lecture-2')
  await page.goBack()
  await page.locator('[data-activity="predict"]').click()
  await expect(page.locator('main')).toHaveAttribute('data-lab', 'chord')
  await expect(home.stopPredicting(page)).toBeVisible()
})

/** Course pages and handouts describe these links of the home page. */
const ONE_CLICK_PATHS = `
  lecture-1 lecture-2 practice quorum/quorum-challenge-stale
  chord/chord-join-50 quorum/quorum-sliders mesos/mesos-two-frameworks mapreduce/mapreduce-word-count mapreduce/mapreduce-hdfs-blocks
  chord/chord-fingers-80 quorum/quorum-stale-read mesos/mesos-drf-contended
  mapreduce/mapreduce-worker-crash mapreduce/mapreduce-hdfs-silent
  chord/exercise chord/hashing-exercise quorum/exercise mesos/exercise mapreduce/exercise mapreduce/hdfs-exercise`
  .trim()
  .split(/\s+/)

test('the core lessons and the exercises stay one click away for a returning student', async ({ page }) => {
  await open(page, '#/chord/chord-lookup-54/5')
  await common.homeLink(page).click()
  await expect(home.primaryAction(page)).toBeVisible()
  // A trial click fails if another element, such as the link of a whole card, covers the target.
  for (const path of ONE_CLICK_PATHS) await page.locator(`main a[href="#/${path}"]`).click({ trial: true })
  for (const activity of ['predict', 'build', 'open'])
    await page.locator(`[data-activity=${activity}]`).click({ trial: true })
  await expect(page.locator('main footer a[href*=manual]')).toHaveCount(2)
})

test('Start opens join(50), the logo links to the home page, and Back returns to the same step', async ({ page }) => {
  await open(page, '')
  await home.start(page).click()
  await waitUntilReady(page)
  await expect(page.locator('main')).toHaveAttribute('data-lab', 'chord')
  await page.keyboard.press('ArrowRight')
  await page.keyboard.press('ArrowRight')
  await expectStep(page, 2)
  await expect(page).toHaveURL(/chord-join-50\/2\/x\w+$/)
  await common.homeLink(page).click()
  await expect(page.locator('main[data-home]')).toBeVisible()
  await page.goBack()
  await expectStep(page, 2)
})

test('stepping forward on the home page opens the first run at step 0', async ({ page }) => {
  await open(page, '')
  await page.keyboard.press('ArrowRight')
  await waitUntilReady(page)
  await expect(page).toHaveURL(/chord-join-50\/0$/)
  await expectStep(page, 0)
})

test('a card opens HDFS by keyboard, and the picker then lists the HDFS scenarios first', async ({ page }) => {
  await open(page, '')
  await home.topic(page, 'hdfs').focus()
  await page.keyboard.press('Enter')
  await topicPage.lessons(page).first().press('Enter')
  await expect(page.locator('main')).toHaveAttribute('data-lab', 'mapreduce')
  await page.locator('[data-scenario-picker]').focus()
  await page.keyboard.press('Enter')
  await expect(page.locator('[data-entry]').first()).toHaveAttribute('data-entry', 'mapreduce-hdfs-blocks')
  await expect(page.getByRole('menu').locator(':scope:focus-within')).toBeVisible()
  await page.keyboard.press('Home')
  // The menu moves the focus in a timer, after the key event.
  await expect(page.locator('[data-entry]').first()).toBeFocused()
  await page.keyboard.press('ArrowDown')
  await expect(page.locator('[data-entry="mapreduce-hdfs-read"]')).toBeFocused()
  await page.keyboard.press('Enter')
  await expect(page).toHaveURL(/mapreduce-hdfs-read/)
  await expect(page.locator('[data-scenario-picker]')).toBeFocused()
})
