import type { Page } from '@playwright/test'
import type { CourseTopic } from '../../../src/labs/catalog.ts'
import { common, menuItem } from '../locators/common.ts'
import { home } from '../locators/home.ts'
import { menus, topicPage } from '../locators/topics.ts'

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

/** Opens a topic's first lesson through the Topics menu. */
export async function openTopic(page: Page, title: string) {
  await common.topicsMenu(page).click()
  await menuItem(title)(page).click()
  await topicPage.lessons(page).first().click()
}

/** Goes from a lesson to its topic's page, and opens the lists there. */
async function openAllLessons(page: Page) {
  await menus.lessons(page).click()
  await menus.allLessons(page).click()
  await topicPage.moreLessons(page).waitFor()
  for (const summary of await page.locator('main summary').all()) await summary.click()
}

/** Opens a scenario or page of the current topic, such as `/chord/variants`, through the topic's page. */
export async function openFromTopicPage(page: Page, path: string) {
  await openAllLessons(page)
  await topicPage.link(page, path).click()
  await page.locator('main[data-ready]:not([data-guide])').waitFor()
}

/** Goes from the home page to the lesson that a new student is most likely to open first. */
export async function openFirstLesson(page: Page, { id, highlights }: CourseTopic) {
  if (highlights) return home.lesson(page, id, 0).click()
  await home.topic(page, id).click()
  await topicPage.lessons(page).first().click()
}
