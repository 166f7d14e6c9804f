import { CORE_TOPICS } from '../../src/labs/topics.ts'
import { build } from './locators/build.ts'
import { common } from './locators/common.ts'
import { mesos } from './locators/mesos.ts'
import { expectNoViolations } from './support/accessibility.ts'
import { expect, open, openAsUser, test, waitUntilReady } from './support/fixtures.ts'

test.use({ viewport: { width: 1366, height: 768 } })

const JOB = '#/mapreduce/mapreduce-build'

async function skipToEnd(page) {
  await expect(page.locator('main')).toHaveAttribute('data-recording', 'false')
  await build.time(page).fill('200')
  await expect(build.clock(page, 'settled')).toBeVisible()
}

const readTime = async (page) => Number.parseFloat(await build.shownTime(page).textContent())

/** Counts the animation frames and timers that the page requests within a second. */
const countWakeUps = (page) =>
  page.evaluate(async () => {
    const { requestAnimationFrame, setTimeout } = window
    let count = 0
    const counting =
      (request) =>
      (...args) =>
        ++count && request(...args)
    Object.assign(window, { requestAnimationFrame: counting(requestAnimationFrame), setTimeout: counting(setTimeout) })
    await new Promise((resolve) => setTimeout(resolve, 1000))
    Object.assign(window, { requestAnimationFrame, setTimeout })
    return count
  })

test('four clicks build a Mesos cluster, which can be stepped through, reset, reloaded and undone', async ({
  page,
}) => {
  await open(page, '')
  await build.linkOnCard(page, 'mesos').click()
  await skipToEnd(page)
  await mesos.addAgent(page).click()
  await expect(mesos.node(page, 'S2')).toBeVisible()
  await mesos.addFramework(page).click()
  await mesos.addTask(page, 'MPI').click()
  await skipToEnd(page)
  const conclusion = await common.narration(page).textContent()
  await expect(page.locator('[data-what-if-strip]')).toHaveCount(0)

  await build.stepThrough(page).click()
  await expect(common.timeline(page)).toBeVisible()
  await expect(common.narration(page)).not.toHaveText(conclusion)
  await build.returnToClock(page).click()
  await skipToEnd(page)

  await build.reset(page).click()
  await expect(build.gestureMarks(page)).toHaveCount(0)
  await common.undo(page).click()
  await expect(common.narration(page)).toHaveText(conclusion)
  await expect(page).toHaveURL(/#\/mesos\/~/)
  await page.reload()
  await waitUntilReady(page)
  await expect(common.narration(page)).toHaveText(conclusion)
  await expect(build.gestureMarks(page)).toHaveCount(3)
  await common.undo(page).click()
  await expect(build.gestureMarks(page)).toHaveCount(2)
})

test('each core topic opens with an instruction and a card, and rests once it has settled', async ({ page }) => {
  await open(page, '')
  for (const { id } of CORE_TOPICS) {
    await build.linkOnCard(page, id).click()
    await expect(build.instruction(page)).not.toBeEmpty()
    await expect(build.card(page)).toBeVisible()
    await skipToEnd(page)
    await expect(common.undo(page)).toBeDisabled()
    await expectNoViolations(page, `Build your own: ${id}`)
    await expect.poll(() => countWakeUps(page)).toBe(0)
    await page.goBack()
  }
})

test('the job starts by itself, and can be paused and run again', async ({ page }) => {
  await openAsUser(page, JOB)
  await expect.poll(() => readTime(page)).toBeGreaterThan(0)
  expect(await countWakeUps(page)).toBeGreaterThan(0)
  await build.pause(page).click()
  await expect.poll(() => countWakeUps(page)).toBe(0)
  await skipToEnd(page)
  const end = await readTime(page)
  await build.runAgain(page).click()
  await expect(build.clock(page, 'running')).toBeVisible()
  await page.locator('main').press(' ')
  await expect(build.clock(page, 'paused')).toBeVisible()
  expect(await readTime(page)).toBeLessThan(end)

  await common.panelToggle(page, 'Messages').click()
  await common.play(page).click()
  await build.pause(page).click()
  await expect.poll(() => countWakeUps(page)).toBe(0)
  await common.play(page).click()
  await common.homeLink(page).click()
  await expect.poll(() => countWakeUps(page)).toBe(0)
})

for (const viewport of [
  { width: 1366, height: 768 },
  { width: 390, height: 844 },
])
  test(`a worker crashes during its map task, at a width of ${viewport.width} pixels`, async ({ page }) => {
    await page.setViewportSize(viewport)
    await openAsUser(page, JOB)
    await build.time(page).fill('30')
    await build.clickNode(page, 'w1')
    await common.crashButton(page).click()
    await expect(build.wrongBeliefs(page).first()).toContainText('w1')
    await expect(build.wrongBeliefs(page).first()).toBeInViewport()
    expect((await common.stage(page).boundingBox()).height).toBeGreaterThanOrEqual(260)
    await common.play(page).click()
    await expect(build.clock(page, 'settled')).toBeVisible()
    await expect(build.wrongBeliefs(page)).toHaveCount(0)
    await expect(common.narration(page)).toContainText('w1')
  })

test('a closed card returns with a click on any node', async ({ page }) => {
  await openAsUser(page, JOB)
  await build.pause(page).click()
  await build.closeCard(page).click()
  await expect(build.card(page)).toHaveCount(0)
  await build.clickNode(page, 'w1')
  await expect(build.card(page)).toBeVisible()
})

test('with reduced motion, the clock moves only when the user presses Next', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await openAsUser(page, JOB)
  await expect.poll(() => countWakeUps(page)).toBe(0)
  expect(await readTime(page)).toBe(0)
  const sentence = await common.narration(page).textContent()
  await build.next(page).click()
  await expect(common.narration(page)).not.toHaveText(sentence)
})
