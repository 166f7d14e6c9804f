import { CORE_TOPICS } from '../../src/labs/topics.ts'
import { common, nodeButton } from './locators/common.ts'
import { live } from './locators/live.ts'
import { ownSystem } from './locators/ownSystem.ts'
import { expectNoViolations } from './support/accessibility.ts'
import { enterPresenterMode, expect, openAsUser, test, waitUntilReady } from './support/fixtures.ts'

test.use({ viewport: { width: 1366, height: 768 } })

async function switchTab(page, tab) {
  await tab(page).press('Enter')
  await expect(tab(page)).toHaveAttribute('aria-current', 'page')
  await expect(tab(page)).toBeFocused()
  await waitUntilReady(page)
}

for (const viewport of [
  { width: 1366, height: 768 },
  { width: 390, height: 844 },
])
  test(`the tabs of each topic stay in their place at a width of ${viewport.width} px`, async ({ page }) => {
    await page.setViewportSize(viewport)
    for (const topic of CORE_TOPICS) {
      await openAsUser(page, `#/${topic.lab}/${topic.build}`)
      const box = await ownSystem.tabs(page).boundingBox()
      await switchTab(page, ownSystem.liveTab)
      await expect(page.locator('main')).toHaveAttribute('data-page', `${topic.lab}/${topic.live}`)
      // On a phone, a notice moves the page down until it disappears.
      await expect.poll(() => ownSystem.tabs(page).boundingBox()).toEqual(box)
    }
  })

test('the live system starts with the user’s values, and reports a value that its slider lacks', async ({ page }) => {
  await openAsUser(page, '#/quorum/quorum-build')
  await switchTab(page, ownSystem.liveTab)
  await expect(page).toHaveURL(/live\/n=3&w=2&r=2/)
  await expect(live.writeQuorum(page)).toHaveValue('2')
  await expect(ownSystem.notices(page)).toHaveText('')
  await expectNoViolations(page, 'The tab Live system')
  await openAsUser(page, '#/mapreduce/mapreduce-hdfs-build')
  await switchTab(page, ownSystem.liveTab)
  await expect(page).toHaveURL(/replicas=3&timeout=12/)
  await expect(ownSystem.notices(page)).toContainText(ownSystem.adjustedTimeout)
})

test('the first tab returns to the user’s system with its actions, also after a reload', async ({ page }) => {
  await openAsUser(page, '#/chord/chord-build')
  await ownSystem.settledClock(page).waitFor()
  await ownSystem.ringNode(page, 21).click()
  await nodeButton('Crash')(page).click()
  await expect(page).toHaveURL(/~/)
  await ownSystem.settledClock(page).waitFor()
  const sentence = await common.narration(page).textContent()
  for (const reloads of [false, true]) {
    await switchTab(page, ownSystem.liveTab)
    if (reloads) await page.reload()
    await switchTab(page, ownSystem.buildTab)
    await expect(page).toHaveURL(/~/)
    await expect(common.narration(page)).toHaveText(sentence)
  }
  // A question is about the settled system, in which node 21 has crashed.
  await page.keyboard.press('Home')
  await expect(page.locator('main')).toHaveAttribute('data-step', '0')
  await ownSystem.askQuestion(page).click()
  await expect(ownSystem.field(page, 'Nodes')).toHaveValue('3, 41')
})

test('a link to a live system leads to the default system, and a projector or an embed has no tabs', async ({
  page,
}) => {
  await openAsUser(page, '#/mesos/live')
  await switchTab(page, ownSystem.buildTab)
  await expect(page).toHaveURL(/mesos-build/)
  await enterPresenterMode(page)
  await expect(ownSystem.tabs(page)).toHaveCount(0)
  await page.goto('./?embed#/quorum/live')
  await expect(live.writeQuorum(page)).toBeVisible()
  await expect(ownSystem.tabs(page)).toHaveCount(0)
})
