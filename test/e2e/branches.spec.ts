import { common } from './locators/common.ts'
import { actions, forms, messageMenu } from './locators/manualActions.ts'
import { expect, expectInvariant, open, showState, test, waitUntilReady } from './support/fixtures.ts'
import { chooseByKeyboard } from './support/keyboard.ts'
import { expectNarration, modelOf, plainNarration } from './support/model.ts'
import { clickMoreAction } from './support/stageMenus.ts'
import { expectStep, frameOf, pointersOf, setTableView } from './support/stepping.ts'

test.use({ preferences: { sidePanel: 'State' }, contextOptions: { reducedMotion: 'reduce' } })

/** Returns the model of join(50) after an action on notify(50), the only message in flight at step 10. */
async function afterMessageAction(action: object) {
  const model = await modelOf('chord-join-50')
  const [{ id }] = model.recording.inFlightAt(10)
  return model.withActions({ ...action, message: id, at_step: 10 })
}

test('dropping notify(50) leaves node 58 with predecessor 44, another stabilize repairs it, and the original branch is kept', async ({
  page,
}) => {
  await open(page, '#/chord/chord-join-50/10')
  const before = await frameOf(page)
  await page.locator('svg [data-message]').locator('rect').last().click()
  await common.dropItem(page).click()
  await expectNarration(page, await afterMessageAction({ do: 'drop' }), 11)
  await expect(common.branchMenu(page, 2, 2)).toBeVisible()
  await page.keyboard.press('End')
  await setTableView(page)
  expect(await pointersOf(page, 58)).toEqual({ succ: 4, pred: 44 })
  await expectInvariant(page, 'Ideal', false)

  await setTableView(page, false)
  await page.locator('svg [data-node="50"]').click()
  await showState(page)
  await actions.stabilize(common.nodePanel(page, 50)).click()
  await page.keyboard.press('End')
  await setTableView(page)
  expect(await pointersOf(page, 58)).toEqual({ succ: 4, pred: 50 })

  // A reload shows the same frame of the same branch, and the original branch is still available.
  await setTableView(page, false)
  const here = await frameOf(page)
  await page.waitForFunction(() => location.hash.split('/')[3] === document.querySelector('main')?.dataset.step)
  await page.reload()
  await waitUntilReady(page)
  await showState(page)
  await page.locator('svg [data-node="50"]').click()
  expect(await frameOf(page)).toBe(here)
  await common.branchMenu(page, 2, 2).click()
  await common.branchItem(page, 1).click()
  await page.keyboard.press('End')
  await setTableView(page)
  expect(await pointersOf(page, 58)).toEqual({ succ: 4, pred: 50 })
  await expectInvariant(page, 'Ideal', true)
  expect(before).not.toBe(here)
})

test('a message in flight can be delivered, duplicated or delayed with the keyboard alone', async ({ page }) => {
  for (const [item, action] of [
    [messageMenu.deliver, { do: 'deliver' }],
    [messageMenu.duplicate, { do: 'duplicate' }],
    [messageMenu.delay, { do: 'delay', ms: 100 }],
  ] as const) {
    await test.step(action.do, async () => {
      await open(page, '#/chord/chord-join-50/10')
      await showState(page)
      await page.locator('[data-flying]').press('Enter')
      await chooseByKeyboard(page, item(page))
      await expectNarration(page, await afterMessageAction(action), 11)
    })
  }
})

test('manual node actions: crash, recover, leave, join, lookup, put, and an invalid action', async ({ page }) => {
  await test.step('a node is crashed from its menu, is shown as down, and recovers', async () => {
    await open(page, '#/chord/chord-join-50/16')
    await showState(page)
    await page.locator('svg [data-node="15"]').click({ button: 'right' })
    await common.crashItem(page).click()
    await expect(page.locator('svg [data-node="15"]')).toHaveAttribute('data-standing', 'down')
    await expectInvariant(page, 'AtLeastOneRing', false)
    await showState(page)
    await actions.recover(common.nodePanel(page, 15)).click()
    await expect(page.locator('svg [data-node="15"]')).toHaveAttribute('data-standing', 'member')
    await expectInvariant(page, 'Ideal', true)
  })

  await test.step('an invalid action is rejected with a reason and changes nothing', async () => {
    await open(page, '#/chord/chord-join-50/16')
    const before = await frameOf(page)
    await actions.join(page).click()
    const join = forms.join(page)
    await forms.newNode(join).fill('15')
    await actions.join(join).click()
    await expect(forms.duplicateNodeError(join, 15)).toBeVisible()
    await expectStep(page, 16)
    await page.keyboard.press('Escape')
    expect(await frameOf(page)).toBe(before)
  })

  await test.step('a node leaves gracefully and can join again', async () => {
    await open(page, '#/chord/chord-join-50/16')
    await showState(page)
    // Node 15 is still selected.
    await actions.leave(common.nodePanel(page, 15)).click()
    await expect(page.locator('svg [data-node="15"]')).toHaveAttribute('data-standing', 'left')
    await page.keyboard.press('End')
    const left = (await modelOf('chord-join-50')).withActions({ do: 'leave', node: 15, at_step: 16 })
    await expectNarration(page, left, left.lastStep)
    expect(left.recording.stateAt(8, left.lastStep)).toMatchObject({ successor: 20 })
    await expectInvariant(page, 'Ideal', true)
    await actions.join(page).click()
    const join = forms.join(page)
    await forms.newNode(join).fill('15')
    await actions.join(join).click()
    await expect(page.locator('svg [data-node="15"]')).toHaveAttribute('data-standing', 'joining')
  })

  await test.step('manual put, lookup and join actions create branches', async () => {
    await open(page, '#/chord/chord-key-mapping')
    await showState(page)
    await clickMoreAction(page, actions.put(page))
    const put = forms.put(page)
    await forms.key(put).fill('40')
    await forms.value(put).fill('forty')
    await forms.startNode(put).selectOption('8')
    await actions.put(put).click()
    await expectStep(page, 1)
    await expect(page.locator('[data-flying]')).toContainText('put(40)')

    await page.keyboard.press('End')
    await actions.lookUp(page).click()
    const lookup = forms.lookUp(page)
    await forms.key(lookup).fill('40')
    await actions.lookUp(lookup).click()
    await page.keyboard.press('End')
    await expect(plainNarration(page)).toHaveText(/\b44\b.*\b40\b|\b40\b.*\b44\b/)
    await page.locator('svg [data-node="44"]').click()
    await expect(page.locator('[data-inspected="44"]')).toContainText('40')

    await actions.join(page).click()
    const join = forms.join(page)
    await forms.newNode(join).fill('50')
    await actions.join(join).click()
    await expect(page.locator('svg [data-node="50"]')).toHaveAttribute('data-standing', 'joining')
  })
})
