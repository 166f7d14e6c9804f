import type { Page } from '@playwright/test'
import { sequentialScanSeconds, totalRandomAccessSeconds } from '../../src/page-models/mapreduce/scan/accessTimes.ts'
import { databaseWorkloadUrlCodec } from '../../src/page-models/mapreduce/scan/urlState.ts'
import { formatReadableDuration } from '../../src/ui/page/formatQuantities.ts'
import { scan } from './locators/mapreduce.ts'
import { expect, open, test, waitUntilReady } from './support/fixtures.ts'
import { openFromPicker } from './support/mapreduce.ts'

const method = (page: Page, name: string) => page.locator(`[data-way="${name}"]`)
const seekTime = (change) =>
  formatReadableDuration(totalRandomAccessSeconds({ ...databaseWorkloadUrlCodec.defaults, ...change }))

test('R7: the picker opens the page, its chart responds to keys and drags, and its fields are validated', async ({
  page,
}) => {
  await open(page, '#/mapreduce/mapreduce-hdfs-write')
  await openFromPicker(page, 'scan')
  await expect(method(page, 'seek')).toContainText(seekTime({}))
  await expect(method(page, 'scan')).toContainText(
    formatReadableDuration(sequentialScanSeconds(databaseWorkloadUrlCodec.defaults)),
  )
  await scan.chart(page).focus()
  await page.keyboard.press('ArrowRight')
  await expect(scan.percentField(page)).toHaveValue('1.5')
  await page.keyboard.press('Home')
  await expect(method(page, 'seek')).toContainText(seekTime({ percent: 0.0001 }))
  await expect(page).toHaveURL(/percent=0.0001/)
  await page.reload()
  await expect(method(page, 'seek')).toContainText(seekTime({ percent: 0.0001 }))

  await waitUntilReady(page)
  const box = await scan.chart(page).boundingBox()
  const middle = box.y + box.height / 2
  await page.mouse.move(box.x + box.width * 0.66, middle)
  await expect(scan.percentField(page)).toHaveValue('0.0001')
  await page.mouse.down()
  await page.mouse.move(box.x + box.width - 1, middle, { steps: 5 })
  await page.mouse.up()
  await expect(scan.percentField(page)).toHaveValue('100')
  await scan.seekField(page).fill('fast')
  await expect(scan.seekError(page)).toBeVisible()
  await scan.seekField(page).fill('0.1')
  await expect(method(page, 'seek')).toContainText(seekTime({ percent: 100, seek_ms: 0.1 }))
})
