import { exercisePages } from './locators/exercisePages.ts'
import { expect, open, test } from './support/fixtures.ts'
import { paste } from './support/paste.ts'

test('an invalid entry keeps the last answer, and Back returns from the run to the inputs', async ({ page }) => {
  await open(page, '')
  await page.locator('[data-exercise="chord/hashing-exercise"]').click()
  const owners = page.locator('[data-field="ring"]')
  await exercisePages.servers(page).fill('X: 20, 60; Y: 40')
  await exercisePages.keys(page).fill('K38, K50 and 0x63')
  await expect(owners).toHaveText(['Y', 'X', 'X'])
  await exercisePages.keys(page).fill('38, 120')
  await expect(exercisePages.keys(page)).toHaveAccessibleDescription(/120/)
  await expect(owners).toHaveText(['Y', 'X', 'X'])
  await exercisePages.ringSize(page).fill('128')
  await expect(owners).toHaveText(['Y', 'X'])
  await exercisePages.stepThrough(page).click()
  await expect(page.locator('[data-stage] [data-node="60"]').first()).toBeVisible()
  await exercisePages.backToExercise(page).click()
  await expect(exercisePages.keys(page)).toHaveValue('38, 120')
})

test('a pasted numbered list has no entries for its numbering', async ({ page }) => {
  await open(page, '#/chord/hashing-exercise')
  await paste(exercisePages.keys(page), '1. 8\n2. 14\n3. 21\n')
  await expect(page.locator('[data-hashed-key] th')).toHaveText(['8', '14', '21'])
})

test('the MapReduce exercise groups the words of the splits, and opens as a run', async ({ page }) => {
  await open(page, '')
  await page.locator('[data-exercise="mapreduce/exercise"]').click()
  const grouped = page.locator('[data-field="grouped"] span')
  await exercisePages.splits(page).fill('car Car river\ncar')
  await expect(grouped).toHaveText(['car → [1, 2]', 'river → [1]'])
  await exercisePages.combinerOff(page).click()
  await expect(grouped).toHaveText(['car → [1, 1, 1]', 'river → [1]'])
  await exercisePages.stepThrough(page).click()
  await expect(page.locator('[data-stage]')).toContainText('river')
})
