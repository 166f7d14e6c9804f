import type { Page } from '@playwright/test'
import { common } from '../locators/common.ts'
import { expect } from './fixtures.ts'

/** Expects the run on screen to have the hash that Node.js computes for a built-in scenario. */
export async function expectSameHash(page: Page, name: string) {
  // Imported on demand, because most tests of a spec do not need the engine.
  const { hashOf } = await import('./model.ts')
  const hash = await hashOf(name)
  await common.moreMenu(page).click()
  await common.aboutRunItem(page).click()
  await expect(page.getByRole('dialog')).toContainText(hash)
  await page.keyboard.press('Escape')
}
