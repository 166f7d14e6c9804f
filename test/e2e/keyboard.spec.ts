import { sentenceToText } from '../../src/engine/record/stepNote.ts'
import { narrateStepWithoutSends } from '../../src/narration/stepSentence.ts'
import { common } from './locators/common.ts'
import { SPOILERS } from './locators/exercises.ts'
import { actions, forms } from './locators/manualActions.ts'
import { parameters } from './locators/scenarios.ts'
import { enterPresenterMode, expect, open, showInvariants, showPanel, showState, test } from './support/fixtures.ts'
import { expectNarration, modelOf, plainNarration } from './support/model.ts'
import { questionBefore } from './support/questions.ts'
import { clickMoreAction } from './support/stageMenus.ts'
import { expectStep, pressTo } from './support/stepping.ts'

test.use({ preferences: { sidePanel: 'State' }, contextOptions: { reducedMotion: 'reduce' } })

test('the keyboard steps, jumps between milestones, and goes to the start and the end', async ({ page }) => {
  await open(page, '#/chord/chord-join-50')
  await pressTo(page, 'ArrowRight', 1)
  await pressTo(page, '.', 2)
  await pressTo(page, 'PageDown', 3)
  await pressTo(page, 'PageUp', 2)
  await pressTo(page, ']', 7)
  await pressTo(page, ']', 11)
  await pressTo(page, '[', 7)
  await pressTo(page, 'End', 16)
  await pressTo(page, 'Home', 0)
})

test('shortcuts start playback and prediction, but not while the user types in a field', async ({ page }) => {
  await test.step('Space plays to the end and then pauses', async () => {
    await open(page, '#/chord/chord-join-50/14')
    // Record the button's labels inside the page, because the two steps may finish before the test can read them.
    const labels = await common.play(page).evaluateHandle((button) => {
      const seen: (string | null)[] = []
      new MutationObserver(() => seen.push(button.ariaLabel)).observe(button, { attributes: true })
      return seen
    })
    await page.keyboard.press('Space')
    await expectStep(page, 16)
    expect(new Set(await labels.jsonValue()).size, 'labels for playing and for paused').toBe(2)
    await expect(common.play(page)).toBeVisible()
  })

  await test.step('Q asks what happens next, and the next step reveals the answer', async () => {
    await open(page, '#/chord/chord-join-50/10')
    const model = await modelOf('chord-join-50')
    await expectNarration(page, model, 10)

    await page.keyboard.press('q')
    await expect(plainNarration(page)).toHaveText(sentenceToText((await questionBefore(model, 11)).prompt))
    await expect(page.locator('main')).not.toContainText(SPOILERS['chord-join-50'])
    await pressTo(page, 'ArrowRight', 11)
    await expect(plainNarration(page)).toContainText(
      sentenceToText(narrateStepWithoutSends(model.recording.step(11), model.protocol)),
    )
  })

  await test.step('no shortcut fires while the user types in a field', async () => {
    await open(page, '#/chord/chord-join-50/5')
    await clickMoreAction(page, actions.put(page))
    await forms.value(page).fill('')
    await forms.value(page).pressSequentially('p./[] f')
    await page.keyboard.press('ArrowLeft')
    await page.keyboard.press('Home')
    await expect(forms.value(page)).toHaveValue('p./[] f')
    await expectStep(page, 5)
    await expect(page.locator('[data-mode="presenter"]')).toHaveCount(0)
  })
})

test('after a click on a parameter slider, → moves the slider and Page Down steps the run', async ({ page }) => {
  await open(page, '#/quorum/quorum-put-at-3-get-at-3/5')
  await showPanel(page, 'State', 'Sizes')
  const slider = parameters.readQuorum(page)
  const box = await slider.boundingBox()
  if (box === null) throw new Error('There is no slider')
  await page.mouse.click(box.x + 6, box.y + box.height / 2)
  await expect(slider).toHaveValue('1')
  await pressTo(page, 'PageDown', 6)
  await expect(slider).toHaveValue('1')
  await page.keyboard.press('ArrowRight')
  await expect(slider).toHaveValue('2')
})

test('P enters presenter mode, which shows the narration but not the next milestone, and Escape leaves it', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1920, height: 1080 })
  await open(page, '#/chord/chord-join-50/10')
  await enterPresenterMode(page)
  await expect(common.labNavigation(page)).toHaveCount(0)
  await expect(common.narration(page)).toBeVisible()
  const model = await modelOf('chord-join-50')
  await expect(common.timeline(page)).not.toContainText(model.recording.step(11).milestone.label)
  await pressTo(page, 'PageDown', 11)
  await page.keyboard.press('Escape')
  await expect(common.labNavigation(page)).toBeVisible()
})

test('navigation through the ring, messages, pseudocode lines, invariants and the command palette', async ({
  page,
}) => {
  await test.step('the ring is one tab stop, in which Up and Down select a node and Enter shows its actions', async () => {
    await open(page, '#/chord/chord-join-50/16')
    await showState(page)
    await common.stage(page).focus()
    await page.keyboard.press('ArrowDown')
    await expect(page.locator('[data-inspected]')).toHaveAttribute('data-inspected', '58')
    await expect(page.locator('[data-selection-status]')).toContainText('58')
    await page.keyboard.press('Enter')
    await expect(common.nodeButtons(page).getByRole('button').first()).toBeFocused()
    await page.keyboard.press('ArrowLeft')
    await expect(common.moreNodeActions(page)).toBeFocused()
    await page.keyboard.press('Escape')
    await expect(common.nodeButtons(page)).toBeHidden()
    await expect(common.stage(page)).toBeFocused()
    await expectStep(page, 16)
  })

  await test.step('hovering over a message highlights it in the figure and the sequence diagram', async () => {
    await open(page, '#/chord/chord-join-50/10')
    await showPanel(page, 'Messages')
    await page.locator('[data-flying]').hover()
    const id = await page.locator('[data-flying]').getAttribute('data-flying')
    await expect(page.locator(`[data-arrow="${id}"][data-highlighted]`)).toBeVisible()
  })

  await test.step('a pseudocode line jumps to the next step that runs it, and an invariant jumps to where its verdict changes', async () => {
    await open(page, '#/chord/chord-join-50/10')
    await showPanel(page, 'Code')
    await page.locator('[data-line="stabilize.ask"]').click()
    await expectStep(page, 13)
    await page.keyboard.press('Home')
    await showInvariants(page)
    await page.locator('[data-property="Ideal"]').click()
    await expectStep(page, 1)
    await page.locator('[data-property="Ideal"]').click()
    await expectStep(page, 16)
  })

  await test.step('the palette finds commands, scenarios and steps', async () => {
    await open(page, '#/chord/chord-join-50')
    const selected = page.getByRole('dialog').getByRole('option', { selected: true })
    await page.keyboard.press('/')
    await page.getByRole('combobox').fill('12')
    await expect(selected).toContainText('12')
    await page.keyboard.press('Enter')
    await expectStep(page, 12)
    await page.keyboard.press('Control+k')
    const { title } = (await modelOf('chord-lookup-37')).scenario
    await page.getByRole('combobox').fill(title)
    await expect(selected).toContainText(title)
    await page.keyboard.press('Enter')
    await expect(page.locator('main')).toHaveAttribute('data-steps', '8')
  })
})

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true, fresh: true })

  test('a long press on a node opens its menu, which stays when the finger lifts', async ({ page, context }) => {
    await open(page, '#/chord/chord-join-50/16')
    const box = await page.locator('svg [data-node="20"]').boundingBox()
    if (box === null) throw new Error('Node 20 is not drawn')
    const finger = { x: box.x + box.width / 2, y: box.y + box.height / 2 }
    const touch = await context.newCDPSession(page)
    await touch.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [finger] })
    const crash = common.crashItem(page)
    await expect(crash).toBeVisible()
    await touch.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] })
    await crash.tap()
    await expect(page.locator('svg [data-node="20"]')).toHaveAttribute('data-standing', 'down')
  })

  test('the panes are below the ring, and a tap steps forward', async ({ page }) => {
    await open(page, '#/chord/chord-join-50/10')
    await common.stepForward(page).tap()
    await expectStep(page, 11)
    await showPanel(page, 'Checks')
    await expect(page.locator('[data-property="Ideal"]')).toBeVisible()
    await common.closePanel(page).click()
    await common.phoneActions(page).click()
    await expect(actions.join(page)).toBeVisible()
    const wide = await page.evaluate(() => document.documentElement.scrollWidth)
    expect(wide).toBeLessThanOrEqual(390)
  })
})
