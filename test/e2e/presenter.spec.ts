import type { Page } from '@playwright/test'
import { publicText } from '../support/scenarios.ts'
import { common } from './locators/common.ts'
import { presenter, speakerView } from './locators/presenting.ts'
import { expectNoViolations } from './support/accessibility.ts'
import { enterPresenterMode, expect, open, test, waitUntilReady } from './support/fixtures.ts'
import { modelOf, plainNarration } from './support/model.ts'
import { allowFullScreen } from './support/reusedPage.ts'
import { expectStep } from './support/stepping.ts'

test.use({ fresh: true })

const JOIN = '#/chord/chord-join-50'
const isFullScreen = (page: Page) => page.evaluate(() => document.fullscreenElement !== null)
const presenterMode = (page: Page) => page.locator('html[data-mode="presenter"]')

/** Presents join(50) by key steps. `changes` has extra fields for some key steps, by index. */
async function presentJoin(page: Page, changes: Record<number, object> = {}) {
  const file = JSON.parse(publicText('chord-join-50'))
  file.beats = file.beats.map(({ show: _show, in_flight: _inFlight, ...keyStep }, i) => ({ ...keyStep, ...changes[i] }))
  await page.route('**/scenarios/chord-join-50.json*', (route) => route.fulfill({ json: file }))
  await open(page, JOIN)
  await page.keyboard.press('b')
  await enterPresenterMode(page)
  return modelOf('chord-join-50')
}

test('each screen has the topic and its own question, and nothing about a later key step', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' })
  const { keySteps } = await presentJoin(page)
  for (const [i, { step, definition }] of keySteps.entries()) {
    await expectStep(page, step)
    await expect(common.topicLine(page)).toBeVisible()
    if (definition.question) await expect(common.timeline(page)).toContainText(definition.question)
    const footer = await common.timeline(page).evaluate((element) => element.outerHTML)
    for (const later of keySteps.slice(i + 1)) {
      expect(footer).not.toContain(later.claim)
      if (later.definition.label) expect(footer).not.toContain(`>${later.definition.label}<`)
    }
    await common.stepForward(page).click()
  }
})

test('show applies to one key step, and C overrides it', async ({ page }) => {
  const { keySteps } = await presentJoin(page, { 1: { show: { pseudocode: true } }, 2: { show: { table: true } } })
  const table = page.locator('[data-ring-table]')
  await page.keyboard.press('ArrowRight')
  await expectStep(page, keySteps[1].step)
  await expect(common.pseudocode(page)).toBeVisible()
  await page.keyboard.press('c')
  await expect(common.pseudocode(page)).toHaveCount(0)
  await page.keyboard.press('ArrowRight')
  await expectStep(page, keySteps[2].step)
  await expect(table).toBeVisible()
  await page.keyboard.press('ArrowLeft')
  await expect(table).toHaveCount(0)
  await expect(common.pseudocode(page)).toBeVisible()
  await page.keyboard.press('ArrowLeft')
  await expect(common.pseudocode(page)).toHaveCount(0)
})

test('in_flight draws the same labeled message after an animation, a step back and a reload', async ({ page }) => {
  const { keySteps, recording } = await presentJoin(page, { 1: { in_flight: true } })
  const { step, claim } = keySteps[1]
  const message = page.locator(`[data-stage] [data-message="${recording.step(step).messageId}"]`)
  await page.keyboard.press('ArrowRight')
  await expectStep(page, step)
  await expect(plainNarration(page)).toHaveText(claim)
  await expect(message.locator('text')).toBeVisible()
  // The sentence appears while the message is still leaving its sender.
  await expect(page.locator('html')).toHaveAttribute('data-motion', 'rest')
  const position = await message.getAttribute('transform')

  await page.keyboard.press('ArrowRight')
  await expectStep(page, keySteps[2].step)
  await expect(message).toHaveCount(0)
  await page.keyboard.press('ArrowLeft')
  await expect(message).toHaveAttribute('transform', position)

  await expect(page).toHaveURL(new RegExp(`/${step}/.*key-steps$`))
  await page.reload()
  await waitUntilReady(page)
  await enterPresenterMode(page)
  await expect(message).toHaveAttribute('transform', position)
})

test('presenter mode and full screen start and end together', async ({ page }) => {
  await allowFullScreen(page)
  await presentJoin(page)
  await expect.poll(() => isFullScreen(page)).toBe(true)
  await page.keyboard.press('p')
  await expect.poll(() => isFullScreen(page)).toBe(false)

  await presenter.start(page).click()
  await expect.poll(() => isFullScreen(page)).toBe(true)
  await page.evaluate(() => document.exitFullscreen())
  await expect(presenterMode(page)).toHaveCount(0)
})

test('presenter mode works in a window if the browser refuses full screen', async ({ page }) => {
  await allowFullScreen(page)
  await page.addInitScript(() => {
    Element.prototype.requestFullscreen = () => Promise.reject(new TypeError('refused'))
  })
  const { keySteps } = await presentJoin(page)
  await page.keyboard.press('ArrowRight')
  await expectStep(page, keySteps[1].step)
  await expect(presenterMode(page)).toHaveCount(1)
  await expect(common.errorNotices(page)).toHaveCount(0)
})

test('K blanks the screen, and a key or a click shows it again without stepping', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' })
  const { keySteps } = await presentJoin(page)
  const cover = presenter.blankCover(page)
  for (const key of ['ArrowRight', '.', 'k', 'Escape', undefined]) {
    await page.keyboard.press('k')
    await expect(cover).toBeVisible()
    if (key === undefined) await cover.click()
    else await page.keyboard.press(key)
    await expect(cover).toHaveCount(0)
    await expectStep(page, keySteps[0].step)
    await expect(presenterMode(page)).toHaveCount(1)
  }
  await page.keyboard.press('Escape')
  await page.keyboard.press('k')
  await page.keyboard.press('ArrowRight')
  await expectStep(page, keySteps[1].step)
})

test('the speaker view blanks the screen, and P then restores full screen', async ({ page, context }) => {
  await allowFullScreen(page)
  const { keySteps } = await presentJoin(page)
  await expect.poll(() => isFullScreen(page)).toBe(true)
  const opening = context.waitForEvent('page')
  await page.keyboard.press('s')
  const speaker = await opening
  await expect(speakerView.notes(speaker)).toBeVisible()
  await speaker.keyboard.press('k')
  await expect(presenter.blankCover(page)).toBeVisible()
  await expect(speakerView.blankNote(speaker)).toBeVisible()
  await speaker.keyboard.press('ArrowRight')
  await expect(presenter.blankCover(page)).toHaveCount(0)
  await expectStep(page, keySteps[0].step)

  await expect.poll(() => isFullScreen(page)).toBe(false)
  await page.keyboard.press('p')
  await expect.poll(() => isFullScreen(page)).toBe(true)
  await expect(presenterMode(page)).toHaveCount(1)
})

test('a setting makes the period blank the screen instead of stepping, also in the speaker view', async ({
  page,
  context,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' })
  const { keySteps } = await presentJoin(page)
  const [speaker] = await Promise.all([context.waitForEvent('page'), page.keyboard.press('s')])
  await expect(speakerView.notes(speaker)).toBeVisible()
  await page.keyboard.press('.')
  await expectStep(page, keySteps[1].step)
  await page.keyboard.press('?')
  await expect(presenter.blankKeys(page)).toHaveText(['K'])
  await presenter.periodSetting(page).check()
  await expect(presenter.blankKeys(page)).toHaveText(['K', '.'])
  await expect(page.locator('dialog kbd').getByText('.', { exact: true })).toHaveCount(1)
  await page.keyboard.press('Escape')
  await expect(speaker.locator('kbd').getByText('.', { exact: true })).toBeVisible()
  for (const window of [page, speaker]) {
    await window.keyboard.press('.')
    await expect(presenter.blankCover(page)).toBeVisible()
    await window.keyboard.press('.')
    await expect(presenter.blankCover(page)).toHaveCount(0)
    await expectStep(page, keySteps[1].step)
  }
})

test('a page that is not a run has Share, Export and Present', async ({ page }) => {
  await open(page, '#/tiers/rent')
  await common.shareMenu(page).click()
  await expect(presenter.exportPage(page)).toBeVisible()
  await expect(presenter.copyPageLink(page)).toBeVisible()
  await presenter.qrCodeItem(page).click()
  await expect(page.locator('dialog[open]')).toBeVisible()
  await page.keyboard.press('Escape')
  await presenter.start(page).click()
  await expect(common.topicLine(page)).toBeVisible()
  await expectNoViolations(page, 'a page in presenter mode')
})

test.describe('on a touch screen', () => {
  test.use({ fresh: false, hasTouch: true })

  test('the buttons in the footer step and leave presenter mode', async ({ page }) => {
    await open(page, `${JOIN}/10`)
    await presenter.start(page).tap()
    await common.stepForward(page).tap()
    await expectStep(page, 11)
    await presenter.stepBack(page).tap()
    await expectStep(page, 10)
    await presenter.exit(page).tap()
    await expect(presenterMode(page)).toHaveCount(0)
  })
})
