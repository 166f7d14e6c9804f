import type { Page } from '@playwright/test'
import { checkUserHistory } from '../../src/labs/quorum/pages/history/checkUserHistory.ts'
import {
  describeUserOperation,
  explainWhyKeyNotLinearizable,
} from '../../src/labs/quorum/pages/history/userOperations.ts'
import { historyPage } from './locators/quorum.ts'
import { expectNoViolations } from './support/accessibility.ts'
import { expect, open, test, waitUntilReady } from './support/fixtures.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

const HISTORY = [
  '{"client": "a", "do": "put", "value": 1, "call": 1, "return": 2}',
  '{"client": "b", "do": "put", "value": 2, "call": 3, "return": 4, "ok": false}',
  '{"client": "a", "do": "get", "value": 2, "call": 5, "return": 6}',
].join('\n')

const check = (text: string) => checkUserHistory({ text, initial: '' }, () => {})

const expectVerdict = (page: Page, isLinearizable: boolean) =>
  expect(historyPage.verdict(page)).toHaveAttribute('data-linearizable', String(isLinearizable))

test('a dropped history opens its page, with the verdict and the violating operation', async ({ page }) => {
  await open(page, '#/chord/chord-join-50/3')
  await page.evaluate((text) => {
    const data = new DataTransfer()
    data.items.add(new File([text], 'log.jsonl'))
    document.body.dispatchEvent(new DragEvent('drop', { dataTransfer: data, bubbles: true, cancelable: true }))
  }, HISTORY)
  const [history] = check(HISTORY).histories
  await expectVerdict(page, false)
  await expect(page.getByText(explainWhyKeyNotLinearizable(history))).toBeVisible()
  await expect(page.locator('[data-violates]')).toHaveCount(1)
  await expect(page.locator('[data-line]')).toHaveText(describeUserOperation(history.operations[2]))
  await page.reload()
  await expectVerdict(page, false)
  await page.goBack()
  await expect(page).toHaveURL(/chord-join-50\/3\b/)
})

test('a history is pasted, taken from an example, or opened from a file', async ({ page }) => {
  await open(page, '#/quorum/history')
  const field = historyPage.textField(page)

  await test.step('the initial value changes the verdict, and Back restores the previous verdict', async () => {
    await field.fill('{"do": "get", "value": 0, "call": 1, "return": 2}')
    await historyPage.check(page).click()
    await expectVerdict(page, false)
    await historyPage.initialField(page).fill('0')
    await historyPage.check(page).click()
    await expectVerdict(page, true)
    await page.goBack()
    await expectVerdict(page, false)
  })

  await test.step('an invalid history is reported, and stays in the field', async () => {
    const invalid = '{"do": "got"}'
    await field.fill(invalid)
    await historyPage.check(page).click()
    await expect(page.getByRole('alert')).toContainText(check(invalid).lines[0])
    await expect(field).toHaveValue(invalid)
  })

  await test.step('both formats have an example, and the page is accessible', async () => {
    for (const [example, start] of [
      [historyPage.jepsenExample, /^\{:process/],
      [historyPage.jsonExample, /^\{"client"/],
    ] as const) {
      await example(page).click()
      await expect(field).toHaveValue(start)
      await expect(page.locator('[data-violates]').first()).toBeVisible()
    }
    await expectNoViolations(page, 'an example')
  })

  await test.step('the placeholder is a valid history that fits a phone', async () => {
    await page.setViewportSize({ width: 390, height: 844 })
    await field.fill(await field.getAttribute('placeholder'))
    expect(await field.evaluate((box) => box.scrollWidth - box.clientWidth)).toBeLessThanOrEqual(0)
    await historyPage.check(page).click()
    await expectVerdict(page, true)
    await page.setViewportSize({ width: 1440, height: 900 })
  })

  await test.step('a history that is too large for a link is drawn, but lost on reload', async () => {
    const lines = Array.from({ length: 3000 }, (_, i) =>
      JSON.stringify({
        client: `c${i % 3}`,
        do: 'put',
        value: `${i * 7919}x${i ** 3}`,
        call: 2 * i,
        return: 2 * i + 1,
      }),
    )
    await page.locator('main input[type="file"]').setInputFiles({
      name: 'long.jsonl',
      mimeType: 'text/plain',
      buffer: Buffer.from(lines.join('\n')),
    })
    await expect(historyPage.tooLargeNotice(page)).toBeVisible()
    await expect(historyPage.drawnCount(page)).toContainText(/60\D+3,000/)
    await expectVerdict(page, true)
    await page.reload()
    await waitUntilReady(page)
    await expect(historyPage.lostHistory(page.getByRole('alert'))).toBeVisible()
  })
})
