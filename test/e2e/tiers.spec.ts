import { formatPercentOneDecimal } from '../../src/labs/tiers/model/text.ts'
import { FAN_OUT_SLIDER_VALUES } from '../../src/labs/tiers/pages/slowest/urlState.ts'
import { common } from './locators/common.ts'
import { tiers as ui } from './locators/tiers.ts'
import { TABLE_VIEW } from './locators/topics.ts'
import { expect, open, test } from './support/fixtures.ts'
import { changeSettings } from './support/header.ts'
import { setLayer } from './support/stageMenus.ts'

test.use({ preferences: { sidePanel: 'State' }, contextOptions: { reducedMotion: 'reduce' } })

test('K4, Extreme Computing: a page waits for its slowest service, and hedging reduces the tail latency', async ({
  page,
}) => {
  await open(page, '#/tiers/tiers-fan-out/19/x')
  await expect(page.locator('[data-wait][data-outcome=waiting]')).toHaveAttribute('data-wait', '3a')
  await ui.latencyTab(page).click()
  await expect(ui.ownTailRow(page)).toContainText(/7\.7\D+[78]\.\d ± 0\.5/)
  await changeSettings(page, () => ui.hedgeDelay(page).fill('4'))
  await expect(page.locator('[data-tail="1"]')).toContainText(ui.hedgedSlowShare)
  await common.stepForward(page).click()
  await expect(page.locator('[data-wait="3b"]')).toHaveAttribute('data-outcome', 'waiting')
  await setLayer(page, TABLE_VIEW)
  await expect(ui.waitsTable(page).getByRole('row')).toHaveCount(10)
})

test('the slider for k changes the headline and the figure, and the drawn request plays', async ({ page }) => {
  await open(page, '#/tiers/slowest')
  const slowRequests = page.locator('[data-request=slow]')
  await expect(common.narration(page)).toContainText('63%')
  await expect(slowRequests).toHaveCount(12)
  await ui.serversPerRequest(page).fill(String(FAN_OUT_SLIDER_VALUES.indexOf(10)))
  await expect(common.narration(page)).toContainText('10%')
  await expect(slowRequests).toHaveCount(2)
  await ui.details(page).check()
  await expect(page.locator('[data-value="chance"]')).toHaveText('10%')
  await ui.watchRequest(page).click()
  await page.locator('main[data-recording=false]').waitFor()
  await page.keyboard.press('End')
  await expect(page.locator('[data-wait]')).toHaveCount(10)
})

test('K3, Extreme Computing: a cleared cache misses; without caches the database has all the load', async ({
  page,
}) => {
  await open(page, '#/tiers/tiers-hot-key/1/x')
  await page.locator('svg [data-node="1a"]').click({ button: 'right' })
  await ui.clearCacheItem(page).click()
  for (let i = 0; i < 3; i++) await common.stepForward(page).click()
  await expect(page.locator('[data-shard="1"]')).toHaveAttribute('data-found', 'miss')
  await ui.loadTab(page).click()
  await expect(page.locator('[data-figure="hitRate"]')).toHaveText(formatPercentOneDecimal(1))
  await changeSettings(page, () => ui.cacheSize(page).fill('0'))
  await expect(page.locator('[data-figure="databaseReads"]')).toHaveText('10,000')
})
