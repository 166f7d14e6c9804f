import type { Locator, Page } from '@playwright/test'
import { common } from '../locators/common.ts'

/** Sets a checkbox under View in the More menu, and closes the menu again. */
export async function setViewOption(page: Page, checkbox: Locator, on = true) {
  const menu = common.moreActions(page).first()
  await menu.click()
  await checkbox.setChecked(on)
  await menu.click()
  await checkbox.waitFor({ state: 'detached' })
}

/** Clicks one of the lab's actions that are in the More actions menu. */
export async function clickMoreAction(page: Page, action: Locator) {
  await common.moreActions(page).first().click()
  await action.click()
}
