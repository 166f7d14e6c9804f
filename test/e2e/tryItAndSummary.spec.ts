import { common } from './locators/common.ts'
import { expectNoViolations } from './support/accessibility.ts'
import { enterPresenterMode, expect, open, openAsUser, showPanel, test } from './support/fixtures.ts'
import { openTopic } from './support/header.ts'
import { startTool } from './support/stageMenus.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

test('More opens the menu of a message, a node or a line, and switches to another run if necessary', async ({
  page,
}) => {
  const start = async (feature: string) => {
    await common.moreActions(page).click()
    await page.locator(`[data-try="${feature}"]`).click()
  }
  await open(page, '#/chord/chord-join-50/16')
  await start('drop')
  await expect(page.locator('[data-instruction]')).toBeVisible()
  await common.dropItem(page).click()
  await expect(common.branchMenu(page, 2, 2)).toBeVisible()
  await expectNoViolations(page, 'Try it')

  await open(page, '#/quorum/quorum-overlap/5')
  await start('crash')
  await common.crashItem(page).click()
  await expect(common.branchMenu(page, 2, 2)).toBeVisible()

  await open(page, '#/chord/chord-join-50/3')
  await start('disable')
  await page.getByRole('menuitem').first().click()
  await expect(common.pseudocode(page).locator('s')).toHaveCount(1)

  await open(page, '#/chord/chord-join-50/2')
  await startTool(page, 'orders')
  await expect(page.locator('[data-futures="done"] [data-outcome]')).toHaveCount(2)
})

test('a run ends with a summary that leads to the next topic, also in presenter mode', async ({ page }) => {
  await openAsUser(page, '')
  await openTopic(page, 'Mesos')
  await expect(common.topicLine(page)).toContainText('Mesos')
  await expect(page.locator('main')).toHaveAttribute('data-recording', 'false')
  const summary = common.summary(page)
  await expect(summary).toHaveCount(0)
  const figureBox = () => page.locator('[data-figure]').boundingBox()
  const before = await figureBox()
  await page.keyboard.press('End')
  await common.showSummary(page).click()
  await expect(summary).toBeInViewport({ ratio: 1 })
  expect(await figureBox()).toEqual(before)
  await expectNoViolations(page, 'the summary')
  for (const key of ['Escape', 'ArrowLeft']) {
    await page.keyboard.press(key)
    await expect(summary).toHaveCount(0)
    await expect(page.locator('main')).toBeFocused()
    await page.keyboard.press('ArrowRight')
    await expect(summary).toBeVisible()
  }
  await page.keyboard.press('q')
  await expect(summary).toHaveCount(0)
  await page.keyboard.press('q')
  await enterPresenterMode(page)
  await page.keyboard.press('ArrowRight')
  await expect(summary).toBeInViewport({ ratio: 0.99 })
  await expectNoViolations(page, 'the summary in presenter mode')
  const topic = await common.topicLine(page).textContent()
  await summary.locator('[data-next-topic]').click()
  await expect(common.topicLine(page)).not.toHaveText(topic)
  await expect(summary).toHaveCount(0)
})

test('opening the State panel at the end of a lesson does not cut off the summary', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 768 })
  await openAsUser(page, '#/quorum/quorum-put-at-3-get-at-3')
  await expect(page.locator('main')).toHaveAttribute('data-recording', 'false')
  await page.keyboard.press('End')
  await showPanel(page, 'State', 'Sizes')
  await expect(common.summary(page)).toBeInViewport({ ratio: 0.99 })
})
