import type { Page } from '@playwright/test'

import { expect, openAsUser, waitUntilReady } from '../../e2e/support/fixtures.ts'
import { lastStep } from '../../e2e/support/stepping.ts'

/** Opens a run at one of its key steps, counted from 1. */
export async function openKeyStep(page: Page, url: string, number: number) {
  await openAsUser(page, `${url}/0/x/key-steps`)
  await lastStep(page)
  // From the end, Home goes to the first key step, which need not be step 0.
  await goToEnd(page)
  await page.keyboard.press('Home')
  for (let current = 1; current < number; current++) await page.keyboard.press('ArrowRight')
  await expect(page.locator('[data-counter]')).toContainText(new RegExp(`^\\D+${number}\\b`))
  await waitUntilReady(page)
}

export async function goToEnd(page: Page) {
  const step = await lastStep(page)
  await page.keyboard.press('End')
  await expect(page.locator('main')).toHaveAttribute('data-step', String(step))
  await waitUntilReady(page)
}
