import { chordExercise as exercise } from './locators/chord.ts'
import { expect, open, test } from './support/fixtures.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

const NODES = '2, 5, 10, 13, 17, 22, 24, 29'

test('five actions from the home page show which tables change when node 8 joins', async ({ page }) => {
  await open(page, '')
  await exercise.homeLink(page).click()
  await exercise.nodes(page).click({ clickCount: 3 })
  await page.keyboard.type(NODES)
  await expect(page.locator('[aria-invalid="true"]')).toHaveCount(0)
  await exercise.joiningNode(page).click()
  await page.keyboard.type('8')
  await expect(exercise.changedTables(page)).toHaveText(['2', '5', '22', '24'])
  await expect(page).toHaveURL(/joins=8/)
  await page.reload()
  await expect(exercise.changedTables(page)).toHaveText(['2', '5', '22', '24'])
})

test('the fields can be filled in any order, and the last answer stays while they conflict', async ({ page }) => {
  await open(page, '#/chord/exercise')
  await exercise.joiningNode(page).fill('7')
  await exercise.nodes(page).fill('N8, N14 and N42')
  await expect(exercise.nodes(page)).toHaveAccessibleDescription(/42/)
  await expect(exercise.changedTables(page)).toHaveText(['7', '25'])
  await exercise.bits(page).fill('6')
  await expect(page.locator('[aria-invalid="true"]')).toHaveCount(0)
  await expect(page.locator('[data-table-of] th')).toHaveText(['7', '8', '14', '42'])
})

test('"Step through it" keeps the finger rule and the numbering', async ({ page }) => {
  await open(page, '#/chord/exercise')
  await exercise.lookupQuestion(page).click()
  await exercise.startNode(page).fill('7')
  await exercise.lookupKey(page).fill('25')
  await expect(exercise.hops(page)).toHaveCount(3)
  await exercise.atMostKeyRule(page).click()
  await expect(exercise.hops(page)).toHaveCount(1)
  await exercise.numberFromOne(page).click()
  await exercise.stepThrough(page).click()
  await expect(page.locator('[data-finger-row] th')).toHaveText(['1', '2', '3', '4', '5'])
  await page.keyboard.press('ArrowRight')
  await expect(page.locator('[data-fingers="7"] [aria-current] [data-field="node"]')).toHaveText('25')
  await page.goBack()
  await expect(exercise.hops(page)).toHaveCount(1)
})
