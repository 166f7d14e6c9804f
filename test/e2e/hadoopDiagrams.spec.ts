import { diagramToggles } from './locators/mapreduce.ts'
import { expect, open, test } from './support/fixtures.ts'
import { setViewOption } from './support/stageMenus.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

test('the View menu replaces the columns with the shuffle diagram, which follows the run', async ({ page }) => {
  await open(page, '#/mapreduce/mapreduce-pairs/0')
  await setViewOption(page, diagramToggles.shuffle(page))
  const diagram = page.locator('[data-diagram="shuffle"]')
  await expect(diagram).toBeVisible()
  await expect(diagram.locator('[data-group]')).toHaveCount(0)
  await page.locator('[data-diagram="shuffle"] rect').first().click()
  await page.keyboard.press('End')
  await expect(diagram.locator('[data-group]')).toHaveText(['a → [1, 5]', 'b → [2, 7]', 'c → [2, 3, 6, 8]'])
  await setViewOption(page, diagramToggles.shuffle(page), false)
  await expect(diagram).toHaveCount(0)
})

test('the sliders of the blocks page append records and change the file', async ({ page }) => {
  await open(page, '#/mapreduce/blocks')
  const blocks = page.locator('[data-diagram="blocks"] [data-block]')
  await expect(blocks).toHaveCount(3)
  await page.getByRole('slider').last().press('End')
  await expect(blocks).toHaveCount(4)
  await expect(page).toHaveURL(/records=3/)
  await page.getByRole('slider').first().press('Home')
  await expect(blocks).toHaveCount(2)
})
