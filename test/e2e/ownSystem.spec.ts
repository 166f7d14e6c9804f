import { CORE_TOPICS } from '../../src/labs/topics.ts'
import { SYSTEM_LOADERS } from '../../src/problems/systems.ts'
import { build } from './locators/build.ts'
import { common } from './locators/common.ts'
import { ownSystem } from './locators/ownSystem.ts'
import { expectNoViolations } from './support/accessibility.ts'
import { expect, openAsUser, test, waitUntilReady } from './support/fixtures.ts'

test.use({ viewport: { width: 1366, height: 768 } })

test('a lesson runs on the user’s ring, survives a reload, and leads to the next lesson on that ring', async ({
  page,
}) => {
  const nodes = 'N10, N37, N41, N70, N93, N118'
  await openAsUser(page, '#/chord/chord-join-50')
  await ownSystem.useMyNumbers(page).press('Enter')
  const dialog = ownSystem.dialog(page)
  await expect(ownSystem.field(dialog, 'Nodes')).toHaveValue('4, 8, 15, 20, 32, 35, 44, 58')
  await ownSystem.field(dialog, 'ID bits (m)').fill('7')
  await ownSystem.field(dialog, 'Nodes').fill(nodes)
  await ownSystem.field(dialog, 'Node that joins').fill('N37')
  await ownSystem.runLesson(dialog).click()
  await expect(dialog).toContainText(ownSystem.alreadyInRing)
  await expectNoViolations(page, 'Use my numbers')
  await ownSystem.field(dialog, 'Node that joins').fill('N80')
  await page.keyboard.press('Enter')
  await expect(common.narration(page)).toContainText(ownSystem.joinStarts('N80'))

  await page.reload()
  await waitUntilReady(page)
  await ownSystem.useMyNumbers(page).click()
  await expect(ownSystem.field(dialog, 'Node that joins')).toHaveValue('N80')
  await page.keyboard.press('Escape')
  await page.keyboard.press('End')
  await expect(common.narration(page)).toContainText(ownSystem.joinComplete)
  await ownSystem.nextLesson(page).click()
  await expect(page).toHaveTitle(ownSystem.joinFingersTitle('N80'))
  await expect(common.narration(page)).toContainText(ownSystem.noFingerYet)
  await page.keyboard.press('End')
  await expect(common.narration(page)).toContainText(ownSystem.fewerHops)
  await page.keyboard.press('ArrowRight')
  await ownSystem.nextLesson(page).click()
  await expect(page).toHaveTitle(ownSystem.successorListTitle('N70'))

  await page.evaluate(() => (location.hash = '#/chord/chord-fingers-80'))
  await expect(page).toHaveTitle(ownSystem.builtInFingersTitle)
  await ownSystem.useMyNumbers(page).click()
  await expect(ownSystem.field(dialog, 'Nodes')).toHaveValue(nodes)
})

for (const topic of CORE_TOPICS.filter(({ id }) => id in SYSTEM_LOADERS))
  test(`the system of ${topic.title} goes from Build your own to the problems, and back`, async ({ page }) => {
    await openAsUser(page, `#/${topic.lab}/${topic.build}`)
    const askQuestion = async () => {
      await ownSystem.askQuestion(page).click()
      await expect(ownSystem.play(page)).toBeEnabled()
      return page.locator('main form :is(input, textarea)').evaluateAll((inputs) => inputs.map(({ value }) => value))
    }
    const values = await askQuestion()
    await ownSystem.play(page).click()
    await expect(page).toHaveURL(new RegExp(`/${topic.build}(/|$)`))
    expect(await askQuestion()).toEqual(values)
    // After a reload, only the form has the system.
    await page.reload()
    await ownSystem.play(page).click()
    await expect(build.instruction(page)).toBeVisible()
    expect(await askQuestion()).toEqual(values)
  })
