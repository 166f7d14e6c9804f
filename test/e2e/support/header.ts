import type { Page } from '@playwright/test'
import { common, menuItem } from '../locators/common.ts'

/** Shows the scenario's parameters: the Settings menu of the header, or the Settings tab of a narrow screen. */
export async function openSettings(page: Page) {
  if (await common.settingsMenu(page).isVisible()) return
  await common.settings(page).click()
}

/** Opens Settings on a phone, where the header has no button for it. */
export async function openSettingsFromMainMenu(page: Page) {
  await common.moreMenu(page).click()
  await common.settingsItem(page).click()
}

/** Closes the Settings menu, so that keys and clicks reach the run again. */
export async function closeSettings(page: Page) {
  if (!(await common.settingsMenu(page).isVisible())) return
  await common.settings(page).click()
  await common.settingsMenu(page).waitFor({ state: 'detached' })
}

/** Opens Settings, lets `change` use its controls, and closes Settings again. */
export async function changeSettings(page: Page, change: () => Promise<unknown>) {
  await openSettings(page)
  await change()
  await closeSettings(page)
}

export async function openTopic(page: Page, title: string) {
  await common.topicsMenu(page).click()
  await menuItem(title)(page).click()
}
