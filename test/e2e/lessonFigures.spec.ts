import { expect, openAsUser, showPanel, showSummary, test } from './support/fixtures.ts'
import { modelOf } from './support/model.ts'
import { pressTo } from './support/stepping.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

/** Opens a lesson and steps to the key step with the given index. */
async function stepTo(page, name, index) {
  const { keySteps, scenario } = await modelOf(name)
  await openAsUser(page, `#/${scenario.lab}/${name}`)
  for (const { step } of keySteps.slice(1, index + 1)) await pressTo(page, 'ArrowRight', step)
}

test('a lesson reports unfinished work in its summary, and the remedy there works', async ({ page }) => {
  await stepTo(page, 'chord-replicas-15', 5)
  await showSummary(page)
  await expect(page.locator('[data-stuck]')).toHaveCount(1)
  await page.locator('[data-summary] [data-stuck] button').click()
  await expect(page.locator('[data-what-if-strip]')).toBeVisible()
})

test('the bands of the shuffle are as wide as their partitions are large', async ({ page }) => {
  await stepTo(page, 'mapreduce-secondary-sort', 5)
  const bands = page.locator('[data-band]')
  await expect(bands).toHaveCount(4)
  const widths = await bands.evaluateAll((all) => all.map((band) => Number(band.getAttribute('stroke-width'))))
  expect(widths.map((width) => width / widths[0])).toEqual([1, 2, 2, 1])
})

test('a phone draws the barrier that the sentence names', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 })
  await stepTo(page, 'mapreduce-word-count', 6)
  await expect(page.locator('[data-barrier] text')).toBeInViewport({ ratio: 0.999 })
})

test('the Merkle trees keep their root hashes beside the side panel', async ({ page }) => {
  await stepTo(page, 'quorum-merkle', 5)
  await showPanel(page, 'Code')
  await expect(page.locator('[data-tree-node][data-outcome="same"] text')).toHaveText([/[0-9a-f]{4}/, /[0-9a-f]{4}/])
})

test('on a phone, the summary leaves space for the last figure and opens on demand', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 })
  await stepTo(page, 'chord-fingers-80', 5)
  await expect(page.locator('[data-stage]')).toContainText('80 + 64')
  await expect(page.locator('[data-summary]')).toHaveCount(0)
  await showSummary(page)
  await expect(page.locator('[data-summary]')).toBeInViewport({ ratio: 1 })
})

test('Spark shows the input file before a task reads it, but no computed record', async ({ page }) => {
  await stepTo(page, 'spark-lazy', 1)
  await expect(page.locator('[data-rdd="0"] [data-partition="0"] [data-status="pending"]')).toContainText('ERROR')
  await expect(page.locator('[data-record]')).toHaveCount(0)
})
