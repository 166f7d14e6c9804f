// The states that a reader of docs/tutorial.md reaches. Each state builds on the previous state.

import type { Page } from '@playwright/test'
import { chord, dht } from '../../e2e/locators/chord.ts'
import { common } from '../../e2e/locators/common.ts'
import { topicPage } from '../../e2e/locators/topics.ts'
import { expect, open, openAsUser, showInvariants } from '../../e2e/support/fixtures.ts'
import { findPointOnRing } from '../../e2e/support/ringPoints.ts'
import { goToEnd } from './navigation.ts'
import type { Picture } from './picture.ts'
import { skipToSettled } from './playWithRing.ts'

const NOTIFY_IN_FLIGHT = '#/chord/chord-join-50/10'

async function openNotifyMenu(page: Page) {
  await open(page, NOTIFY_IN_FLIGHT)
  await page.locator('[data-figure] [data-message]').getByText('notify(50)').click({ force: true })
  await expect(common.dropItem(page)).toBeVisible()
}

async function dropNotify(page: Page) {
  await openNotifyMenu(page)
  await common.dropItem(page).click()
  await expect(common.branchMenu(page, 2, 2)).toBeVisible()
  await goToEnd(page)
}

async function repairRing(page: Page) {
  await dropNotify(page)
  await showInvariants(page)
  for (const node of [50, 44]) {
    const steps = await page.locator('main').getAttribute('data-steps')
    await dht.node(page, node).click({ button: 'right' })
    await chord.stabilizeItem(page).click()
    await expect(page.locator('main')).not.toHaveAttribute('data-steps', steps)
    await goToEnd(page)
  }
  await expect(page.locator('[data-pointer="successor 44 50"]')).toBeAttached()
}

async function openShareMenu(page: Page) {
  await repairRing(page)
  await common.shareMenu(page).click()
  await expect(page.getByRole('menu')).toBeVisible()
}

async function buildRing(page: Page) {
  await openAsUser(page, '#/chord/chord-build')
  await skipToSettled(page)
  await page.mouse.click(...(await findPointOnRing(page, 52)))
  await skipToSettled(page)
  await expect(common.narration(page)).toContainText('has joined')
  await page.mouse.move(...(await findPointOnRing(page, 33)))
  await page.mouse.down()
  await page.mouse.move(...(await findPointOnRing(page, 47)), { steps: 3 })
  await page.mouse.up()
  await skipToSettled(page)
  await expect(page.locator('main')).toContainText('finds key 47 at node 52')
  await dht.node(page, 52).click()
  await expect(common.crashButton(page)).toBeVisible()
}

async function openTopicPage(page: Page) {
  await open(page, '#/topics/chord')
  await expect(topicPage.lessons(page).locator('> svg:empty')).toHaveCount(0)
}

export const TUTORIAL_PICTURES: readonly Picture[] = [
  { name: 'tutorial-1', show: (page) => open(page, '#/chord/chord-join-50') },
  { name: 'tutorial-2', show: openNotifyMenu },
  { name: 'tutorial-3', show: dropNotify },
  { name: 'tutorial-4', show: repairRing },
  { name: 'tutorial-5', show: openShareMenu },
  { name: 'tutorial-6', show: buildRing },
  { name: 'tutorial-7', show: openTopicPage },
]
