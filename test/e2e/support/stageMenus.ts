import type { Locator, Page } from '@playwright/test'
import { common } from '../locators/common.ts'
import { menus } from '../locators/topics.ts'

/** Shows or hides a layer of the figure through the search. */
export async function setLayer(page: Page, label: string, on = true) {
  await page.keyboard.press('ControlOrMeta+k')
  await menus.layer(page, label, on).click()
  await page.getByRole('dialog').waitFor({ state: 'detached' })
}

/** Opens the More menu, which is a submenu of Actions on a phone. */
export async function openMoreActions(page: Page) {
  if (await common.phoneActions(page).isVisible()) await common.phoneActions(page).click()
  await menus.more(page).first().click()
}

/** Clicks one of the lab's actions that are in the More menu. */
export async function clickMoreAction(page: Page, action: Locator) {
  await openMoreActions(page)
  await action.click()
}

/** Starts an entry of the submenu Tools, such as `orders`. */
export async function startTool(page: Page, id: string) {
  await clickMoreAction(page, menus.tools(page))
  await page.locator(`[data-try="${id}"]`).click()
}
