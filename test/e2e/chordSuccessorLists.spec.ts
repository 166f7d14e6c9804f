import { expect, openAsUser, test } from './support/fixtures.ts'

test.use({ preferences: { sidePanel: 'State' }, contextOptions: { reducedMotion: 'reduce' } })

test('C5 (CS162 slide 30): node 8 concatenates its successor and the list that the successor sent', async ({
  page,
}) => {
  await openAsUser(page, '#/chord/chord-successor-lists')
  const lists = page.locator('[data-successor-lists] dd')
  await expect(lists).toHaveCount(8)
  await page.keyboard.press('ArrowRight')
  await expect(lists.filter({ hasNotText: /\d/ })).toHaveCount(1)
  await page.keyboard.press('ArrowRight')
  await page.keyboard.press('ArrowRight')
  await expect(lists).toHaveCount(3)
  await page.keyboard.press('ArrowRight')
  await expect(lists).toHaveText([/^15\s*20\s*32$/, /^32\s*35$/, /^15\s*\+\s*32\s*35$/])
})

test('C5: selecting another share of crashed nodes updates the results and the URL', async ({ page }) => {
  await openAsUser(page, '#/chord/lookup-success')
  const results = page.locator('dd[data-value]')
  await expect(results).toHaveText(['98%', '61%', '46%'])
  await page.locator('input[type="range"]').press('Home')
  await expect(results).toHaveText(['100%', '100%', '100%'])
  await expect(page).toHaveURL(/crashed=0$/)
})
