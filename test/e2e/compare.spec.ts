import { compressForUrl } from '../../src/store/url/urlCompression.ts'
import { comparison, comparisonSummary } from './locators/analysis.ts'
import { common } from './locators/common.ts'
import { parameters } from './locators/scenarios.ts'
import { expectNoViolations } from './support/accessibility.ts'
import { expect, open, test, waitUntilReady } from './support/fixtures.ts'
import { labelOf, modelOf } from './support/model.ts'
import { startTool } from './support/stageMenus.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

const freshnessLabel = async () => labelOf(await modelOf('quorum-leader-lost'), 'FreshReads')
const crash = (node: number, at_step: number) => ({ parent: 0, action: { do: 'crash', node, at_step } })

test('by keyboard, a branch is compared with its parent and then with another branch, and the link keeps both', async ({
  page,
}) => {
  await open(
    page,
    `#/chord/chord-join-50/2/${compressForUrl({ v: 2, branches: [crash(8, 2), crash(4, 1)], current: 1 })}`,
  )
  await page.keyboard.press('d')
  const differences = comparison.differences(page)
  await expect(differences).toHaveText(comparisonSummary.divergesAt(3))
  // The page registers its arrow keys in an effect, after its text appears.
  await waitUntilReady(page)
  await page.keyboard.press('ArrowRight')
  await expect(differences).toContainText(comparisonSummary.divergesHere)
  await expect(comparison.run(page, 'A')).toHaveAttribute('data-step', '2')
  await expect(comparison.run(page, 'B')).toContainText(
    (await modelOf('chord-join-50')).withActions(crash(8, 2).action).narrationAt(3),
  )
  await expect(comparison.run(page, 'B').locator('[data-differs]')).toHaveAttribute('data-differs', '8')
  await expectNoViolations(page, 'two branches')

  await comparison.branchPicker(page, 'A', 1).press('Enter')
  await common.branchItem(page, 3).press('Enter')
  await expect(comparison.branchPicker(page, 'A', 3)).toBeFocused()
  await page.keyboard.press('ArrowRight')
  await expect(page).toHaveURL(/\/at\/4$/)
  await page.reload()
  await expect(comparison.statusRows(differences)).toHaveText([/\b4\b/, /\b8\b/])
  await comparison.openAlone(page, 'B').press('Enter')
  await expect(common.branchMenu(page, 2, 3)).toBeVisible()
})

test('a built-in pair works in presenter mode, runs of two labs can be compared, and a link error names the side', async ({
  page,
}) => {
  await open(page, '#/quorum/leaders/at/999')
  await expect(comparison.violatedOnlyInA(page).filter({ hasText: await freshnessLabel() })).toBeVisible()
  await page.keyboard.press('p')
  await expect(comparison.settings(page, 'A')).toBeHidden()
  await open(page, '#/quorum/versus/quorum/quorum-leader-lost/vs/chord/chord-join-50')
  await expect(comparison.run(page, 'B').locator('svg [data-node="58"]')).toBeVisible()
  await expect(comparison.run(page, 'A').locator('svg [data-node="N1"]')).toBeVisible()
  await open(page, '#/quorum/versus/quorum/quorum-leader-lost/vs/chord/none')
  await expect(comparison.unknownScenario(page, 'B', 'none')).toBeVisible()
})

test.describe('on a phone with the dark theme', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, colorScheme: 'dark' })

  test('by touch, one side gets a larger R, and its get returns a fresh value', async ({ page }) => {
    await open(page, '#/quorum/quorum-n3-alone-nil')
    await startTool(page, 'compare')
    await expect(comparison.differences(page)).toContainText(comparisonSummary.identical)
    await comparison.settings(page, 'B').tap()
    await parameters.readQuorum(page).tap()
    await expect(comparison.readQuorumTitle(page, 'B', 2)).toBeVisible()
    await expect(comparison.readQuorumTitle(page, 'A', 1)).toBeVisible()
    await comparison.settings(page, 'B').tap()
    const track = comparison.stepSlider(page)
    await track.tap({ position: { x: ((await track.boundingBox())?.width ?? 0) - 2, y: 20 } })
    await expect(comparison.violatedOnlyInA(page).filter({ hasText: await freshnessLabel() })).toBeVisible()
    await expectNoViolations(page, 'two settings')
    await page.goBack()
    await expect(comparison.differences(page)).toContainText(comparisonSummary.identical)
  })
})
