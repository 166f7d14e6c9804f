import { compressForUrl } from '../../src/store/url/urlCompression.ts'
import { chord, dht } from './locators/chord.ts'
import { common } from './locators/common.ts'
import { actions, forms } from './locators/manualActions.ts'
import { expect, expectInvariant, open, showState, test } from './support/fixtures.ts'
import { expectStep, lastStep } from './support/stepping.ts'

test.use({ preferences: { sidePanel: 'State' }, contextOptions: { reducedMotion: 'reduce' } })

const crashed = { parent: 0, action: { do: 'crash', node: 'master', at_step: 60 } }
const masterDown = `#/mapreduce/mapreduce-word-count/60/${compressForUrl({ v: 2, branches: [crashed], current: 1 })}`

for (const viewport of [
  { width: 1440, height: 900 },
  { width: 390, height: 844 },
]) {
  test(`at ${viewport.width} px, a stuck run ends with its conclusion and a remedy that can be undone`, async ({
    page,
  }) => {
    await page.setViewportSize(viewport)
    await open(page, masterDown)
    const stuck = page.locator('main:has([data-summary="outcome"])').filter({ has: actions.recoverMaster(page) })
    await page.keyboard.press('End')
    await expect(stuck).toBeVisible()
    await expect(page.locator('[data-conclusion]')).toContainText('master')
    const steps = await lastStep(page)
    await actions.recoverMaster(page).click()
    await expect(stuck).toHaveCount(0)
    await expect(common.branchMenu(page, 2, 2)).toBeVisible()
    await page.keyboard.press('Control+z')
    await expect(actions.undoneRecovery(page)).toBeVisible()
    await expectStep(page, steps)
    await expect(stuck).toBeVisible()
  })
}

test('an action at the end of a branch extends it, and Undo, Back and Forward restore the right states', async ({
  page,
}) => {
  await open(page, '#/chord/chord-join-50/16')
  const crash = async (node: number) => {
    await page.locator(`svg [data-node="${node}"]`).click({ button: 'right' })
    await common.crashItem(page).click()
    await expect(page.locator(`svg [data-node="${node}"]`)).toHaveAttribute('data-standing', 'down')
  }
  await crash(15)
  await page.keyboard.press('End')
  await crash(32)
  await expect(common.branchMenu(page, 2, 2)).toBeVisible()
  await common.undo(page).click()
  await expect(page.locator('svg [data-node="32"]')).toHaveAttribute('data-standing', 'member')
  await expect(page.locator('svg [data-node="15"]')).toHaveAttribute('data-standing', 'down')
  await page.goBack()
  await expect(page.locator('svg [data-node="32"]')).toHaveAttribute('data-standing', 'down')
  await page.goForward()
  await expect(page.locator('svg [data-node="32"]')).toHaveAttribute('data-standing', 'member')
})

test('after the crash that the tour suggests, one click repairs the ring', async ({ page }) => {
  await open(page, '#/chord/chord-join-50/16')
  await showState(page)
  await actions.crash(page).click()
  await chord.repairWithLists(page).click()
  await page.keyboard.press('End')
  await expectInvariant(page, 'Ideal', true)
  await expect(dht.node(page, 50)).toHaveAttribute('data-standing', 'down')
  await expect(page.locator('[data-pointer="successor 44 58"]')).toHaveAttribute('data-tone', 'new')
  // The run ends with the step that repairs the ring.
  await page.keyboard.press('ArrowLeft')
  await expectStep(page, (await lastStep(page)) - 1)
  await expectInvariant(page, 'Ideal', false)
})

test('an added node finishes its join, also after a reload, and one Undo removes it', async ({ page }) => {
  const addNode = async (id: number, stabilization?: string) => {
    await actions.join(page).click()
    await forms.newNode(page).fill(String(id))
    if (stabilization) await forms.stabilization(page).selectOption(stabilization)
    await actions.join(forms.join(page)).click()
    await page.keyboard.press('End')
  }
  await open(page, '#/chord/chord-join-50/16')
  await addNode(27)
  await expect(dht.node(page, 27)).toHaveAttribute('data-standing', 'member')
  await expectInvariant(page, 'Ideal', true)
  await addNode(40, 'manual')
  await expect(dht.node(page, 40)).toHaveAttribute('data-standing', 'joining')
  await common.undo(page).click()
  await expect(dht.node(page, 40)).toHaveCount(0)
  await expect(page).toHaveURL(/chord-join-50\/33\//)
  await page.reload()
  await expect(page.locator('main')).toHaveAttribute('data-steps', '33')
  await expect(dht.node(page, 27)).toHaveAttribute('data-standing', 'member')
})

test('the repair also corrects the lists that two crashes and an earlier join have outdated', async ({ page }) => {
  await open(page, '#/chord/chord-join-50/16')
  await showState(page)
  for (const id of [20, 32]) {
    await dht.node(page, id).click()
    await actions.crash(common.nodePanel(page, id)).click()
    await page.keyboard.press('End')
  }
  await chord.repairWithLists(page).click()
  await page.keyboard.press('End')
  await expectInvariant(page, 'Ideal', true)
})
