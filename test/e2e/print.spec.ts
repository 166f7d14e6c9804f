import { formatStepNumber } from '../../src/scene/stepNumber.ts'
import { common } from './locators/common.ts'
import { home } from './locators/home.ts'
import { expect, open, showPanel, test } from './support/fixtures.ts'
import { modelOf } from './support/model.ts'

const runs = [
  '#/chord/chord-join-50/8',
  '#/quorum/quorum-put-at-3-get-at-3/24',
  '#/mesos/mesos-two-frameworks/26',
  '#/mapreduce/mapreduce-word-count/124/x',
]

test('a step prints on one page, in portrait and landscape, on a white background', async ({ page }) => {
  await page.emulateMedia({ colorScheme: 'dark', reducedMotion: 'reduce' })
  for (const place of runs) {
    await open(page, place)
    await expect(page.locator('main')).toHaveAttribute('data-recording', 'false')
    for (const landscape of [false, true]) {
      const file = await page.pdf({ format: 'A4', landscape })
      expect(file.toString('latin1').match(/\/Type\s*\/Page\b/g), place).toHaveLength(1)
    }
  }
  await page.emulateMedia({ media: 'print' })
  const paper = await page.evaluate(() => getComputedStyle(document.body).backgroundColor)
  expect(paper).toBe('rgb(255, 255, 255)')
  await expect(common.narration(page)).toBeVisible()
  const { recording } = await modelOf('mapreduce-word-count')
  const position = new RegExp(`\\b${formatStepNumber(recording, 124)}\\b`)
  await expect(page.locator('main > p').filter({ hasText: position })).toBeVisible()
  await expect(common.invariants(page)).toBeVisible()
  await expect(page.getByRole('banner')).toBeHidden()
  await open(page, runs[1] as string)
  await page.emulateMedia({ media: 'screen' })
  await showPanel(page, 'Code')
  await expect(common.pseudocode(page)).toBeVisible()
  await page.emulateMedia({ media: 'print' })
  await expect(common.pseudocode(page)).toBeHidden()
  await expect(common.playback(page)).toBeHidden()
})

test('no card of the home page is split between two sheets', async ({ page }) => {
  await open(page, '#/')
  await page.emulateMedia({ media: 'print' })
  await expect(home.topicCard(page, 'chord')).toHaveCSS('break-inside', 'avoid')
})
