import type { Locator, Page } from '@playwright/test'
import { expect } from './fixtures.ts'

/** Chooses an item of the open menu with the arrow keys and Enter. */
export async function chooseByKeyboard(page: Page, item: Locator) {
  await expect(item).toBeVisible()
  while (!(await item.evaluate((element) => element === document.activeElement))) await page.keyboard.press('ArrowDown')
  await page.keyboard.press('Enter')
}
