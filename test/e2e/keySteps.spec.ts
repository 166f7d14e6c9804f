import { common } from './locators/common.ts'
import { actions } from './locators/manualActions.ts'
import { keySteps } from './locators/presenting.ts'
import { parameters } from './locators/scenarios.ts'
import { enterPresenterMode, expect, open, openAsUser, showState, test, waitUntilReady } from './support/fixtures.ts'
import { changeSettings } from './support/header.ts'
import { expectNarration, modelOf, plainNarration } from './support/model.ts'
import { expectStep, lastStep, pressTo } from './support/stepping.ts'

test('a lecturer moves through join(50) by key steps, by a single event, and backward', async ({ page }) => {
  const model = await modelOf('chord-join-50')
  const narration = plainNarration(page)
  const claims = model.keySteps.map(({ claim }) => claim)
  await open(page, '#/chord/chord-join-50')
  await keySteps.switchOn(page).click()
  await expect(narration).toHaveText(claims[0])
  await page.keyboard.press('ArrowRight')
  await expectStep(page, 7)
  await expect(narration).toHaveText(claims[1])

  await test.step('a second key press during the transition completes it and moves to the next key step', async () => {
    await page.keyboard.press('ArrowRight')
    await page.keyboard.press('ArrowRight')
    await expectStep(page, 12)
    await expect(narration).toHaveText(claims[3])
  })

  await test.step('Shift moves by one event, and the narration describes events between key steps', async () => {
    await page.keyboard.press('Shift+ArrowRight')
    await expectNarration(page, model, 13)
    await page.keyboard.press('ArrowLeft')
    await expectStep(page, 12)
  })

  await test.step('presenter mode shows the key steps but hides the next headline', async () => {
    await enterPresenterMode(page)
    const timeline = common.timeline(page)
    await expect(keySteps.position(timeline, 4, 6)).toBeVisible()
    await expect(timeline).not.toContainText(claims[4].slice(0, 20))
    await expect(keySteps.goTo(page, 2)).toHaveAccessibleName(new RegExp(claims[1].replace(/\W/g, '.')))
    await keySteps.goTo(page, 2).click()
    await expectStep(page, 7)
    await page.keyboard.press('b')
    await expect(keySteps.position(timeline, '', 6)).toHaveCount(0)
    await page.keyboard.press('ArrowRight')
    await expectStep(page, 8)
  })
})

test('a key step whose claim is false in an edited run is replaced by the event narration', async ({ page }) => {
  await open(page, '#/chord/chord-join-50/10')
  await page.keyboard.press('b')
  await showState(page)
  await actions.crash(page).first().click()
  await pressTo(page, 'End', await lastStep(page))
  const { keySteps: original } = await modelOf('chord-join-50')
  await expect(plainNarration(page)).not.toHaveText(original[5].claim)
})

test('an edited run keeps its key steps, and its link is short enough for a QR code', async ({ page }) => {
  await open(page, '#/chord/chord-join-50')
  await changeSettings(page, () => parameters.increaseBits(page).click())
  await expect(page).toHaveURL(/#\/chord\/~/)
  expect(page.url().length).toBeLessThan(1000)
  await page.reload()
  await expect(keySteps.switchOn(page)).toBeVisible()
})

test('a long run opens at its first key step, and a reload keeps the mode and the step', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' })
  const steps = (await modelOf('mesos-drf')).keySteps.map(({ step }) => step)
  await openAsUser(page, '#/mesos/mesos-drf')
  await expectStep(page, steps[0])
  await page.keyboard.press('ArrowRight')
  await expectStep(page, steps[1])
  await lastStep(page)
  // The URL updates after a short delay. Wait for it, so that this update is not mistaken for the change of mode.
  await expect(page).toHaveURL(new RegExp(`/mesos-drf/${steps[1]}(/|$)`))
  for (const mode of [keySteps.switchOff, keySteps.switchOn]) {
    const before = page.url()
    await mode(page).click()
    await expect(page).not.toHaveURL(before)
    await page.reload()
    await waitUntilReady(page)
    // The end of the recording also updates the URL, and until then key presses can merge.
    await lastStep(page)
    await expect(mode(page)).toHaveAttribute('aria-pressed', 'true')
    await expectStep(page, steps[1])
  }
  for (const _ of steps) await page.keyboard.press('ArrowRight')
  await expectStep(page, await lastStep(page))
})
