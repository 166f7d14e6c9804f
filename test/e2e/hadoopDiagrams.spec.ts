import { diagramToggles, job } from './locators/mapreduce.ts'
import { expect, open, test } from './support/fixtures.ts'
import { setLayer } from './support/stageMenus.ts'
import { lastStep, pressTo } from './support/stepping.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

test('the View menu keeps the shuffle large in every phase', async ({ page }) => {
  await open(page, '#/mapreduce/mapreduce-pairs/0')
  const laneWidth = async () => (await page.locator('[data-piece]').first().boundingBox()).width
  await pressTo(page, 'End', await lastStep(page))
  await expect(job.reducerRow(page, 'c')).toHaveText(['c', '2', '3', '6', '8', '19'])
  const folded = await laneWidth()
  await setLayer(page, diagramToggles.shuffle)
  await expect.poll(laneWidth).toBeGreaterThan(1.5 * folded)
  await expect(job.reducerRow(page, 'c')).toHaveText(['c', '2', '3', '6', '8', '19'])
  await setLayer(page, diagramToggles.shuffle, false)
  await expect.poll(laneWidth).toBeCloseTo(folded)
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
