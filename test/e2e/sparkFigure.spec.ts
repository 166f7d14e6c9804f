import { common } from './locators/common.ts'
import { sparkFigure } from './locators/sparkFigure.ts'
import { TABLE_VIEW } from './locators/topics.ts'
import { expect, open, test } from './support/fixtures.ts'
import { setLayer } from './support/stageMenus.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

test('a crash from the figure loses one cached partition, and only that partition is recomputed', async ({ page }) => {
  await open(page, '#/spark/spark-lazy/0/all-messages')
  await expect(sparkFigure.partitions(page, 'pending')).toHaveCount(0)
  const cached = sparkFigure.partitions(page, 'cached')
  while ((await cached.count()) < 3) {
    const step = await page.locator('main').getAttribute('data-step')
    await page.keyboard.press('ArrowRight')
    await expect(page.locator('main')).not.toHaveAttribute('data-step', step)
  }
  await page.locator('svg [data-node="E2"]').click({ button: 'right' })
  await common.crashItem(page).click()
  await expect(sparkFigure.partitions(page, 'lost')).toHaveCount(1)
  await expect(cached).toHaveCount(2)

  await expect(page.locator('main')).toHaveAttribute('data-recording', 'false')
  await page.keyboard.press('End')
  await expect(cached).toHaveCount(3)
  const rows = () => sparkFigure.recomputed(page).evaluateAll((boxes) => boxes.map((box) => box.dataset.partition))
  await expect.poll(rows).toEqual(['1', '1', '1'])
  await expect(sparkFigure.results(page)).toContainText('count() = 3')
})

test('a long lineage follows the current stage, a fold opens, and the table view lists every RDD', async ({ page }) => {
  await open(page, '#/spark/spark-pagerank/0')
  await expect(page.locator('main')).toHaveAttribute('data-recording', 'false')
  await expect(sparkFigure.rdd(page, 0)).toBeVisible()
  await expect(sparkFigure.fold(page, 'earlier')).toHaveCount(0)

  await page.keyboard.press('End')
  await expect(sparkFigure.results(page)).toContainText('(1, 1.74)')
  await expect(sparkFigure.rdd(page, 0)).toHaveCount(0)
  await expect(sparkFigure.fold(page, 'later')).toHaveCount(0)
  await sparkFigure.fold(page, 'earlier').last().press('Enter')
  await expect(sparkFigure.fold(page, 'later')).toBeVisible()

  await setLayer(page, TABLE_VIEW)
  await expect(page.locator('[data-figure] tr', { hasText: 'reduceByKey' })).toHaveCount(10)
})
