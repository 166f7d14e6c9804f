import { CORE_TOPICS } from '../../src/labs/topics.ts'
import { build } from './locators/build.ts'
import { common } from './locators/common.ts'
import { mesos } from './locators/mesos.ts'
import { expectNoViolations } from './support/accessibility.ts'
import { expect, open, test, waitUntilReady } from './support/fixtures.ts'

test.use({ viewport: { width: 1366, height: 768 } })

async function expectAtEnd(page) {
  await expect(page.locator('main')).toHaveAttribute('data-recording', 'false')
  await page.waitForFunction(() => {
    const { step, steps } = document.querySelector('main').dataset
    return step === steps
  })
  await expect(build.stepThrough(page)).toBeVisible()
  await expect(page.locator('main [aria-busy]')).toHaveCount(0)
}

test('four clicks build a Mesos cluster, which can be replayed, undone and reloaded', async ({ page }) => {
  await open(page, '')
  await build.linkOnCard(page, 'mesos').click()
  await mesos.addAgent(page).click()
  await expect(mesos.node(page, 'S2')).toBeVisible()
  await mesos.addFramework(page).click()
  await mesos.addTask(page, 'MPI').click()
  await expectAtEnd(page)
  const conclusion = await common.narration(page).textContent()
  await expect(page.locator('[data-what-if-strip]')).toHaveCount(0)

  await build.stepThrough(page).click()
  await expect(common.timeline(page)).toBeVisible()
  await expect(common.narration(page)).not.toHaveText(conclusion)
  await build.skipToEnd(page).click()
  await expectAtEnd(page)

  await build.startAgain(page).click()
  await expect(mesos.node(page, 'S2')).toHaveCount(0)
  await common.undo(page).click()
  await expect(common.narration(page)).toHaveText(conclusion)
  await expect(page).toHaveURL(/#\/mesos\/~/)
  await page.reload()
  await waitUntilReady(page)
  await expect(common.narration(page)).toHaveText(conclusion)
  await expect(build.instruction(page)).toBeVisible()
})

test('each core topic opens a settled system with one line of instruction', async ({ page }) => {
  await open(page, '')
  for (const { id } of CORE_TOPICS) {
    await build.linkOnCard(page, id).click()
    await expect(build.instruction(page)).not.toBeEmpty()
    await expectAtEnd(page)
    await expect(common.undo(page)).toBeDisabled()
    await expectNoViolations(page, `Build your own: ${id}`)
    await page.goBack()
  }
})
