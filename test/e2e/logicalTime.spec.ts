import { common } from './locators/common.ts'
import { logicalTime } from './locators/logicalTime.ts'
import { expectNoViolations } from './support/accessibility.ts'
import { expect, open, setHash, test, waitForPaint, waitUntilReady } from './support/fixtures.ts'
import { startTool } from './support/stageMenus.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

const LESSON = '#/custom/custom-logical-clocks'
const { event, answer, handle } = logicalTime
const timestampOf = (page, letters) => event(page, letters).locator('[data-timestamp]')
const chosenEvents = (page) => page.locator('[data-logical-event][aria-pressed="true"]')

async function centerOf(locator) {
  await waitForPaint(locator.page())
  const { x, y, width, height } = await locator.boundingBox()
  return { x: x + width / 2, y: y + height / 2 }
}

test('each key step of the lesson sets up the diagram, also after the user has changed it', async ({ page }) => {
  await open(page, `${LESSON}/4/key-steps`)
  await expect(timestampOf(page, 'd')).toHaveText('2')
  await expect(timestampOf(page, 'e')).toHaveCount(0)
  await logicalTime.vector(page).click()
  await expect(timestampOf(page, 'd')).toHaveText('[0,0,1,1]')
  await page.keyboard.press('ArrowRight')
  await expect(timestampOf(page, 'd')).toHaveText('2')
  await expect(answer(page, 'order')).toContainText('b → d → h')
  await expectNoViolations(page, 'two chosen events')

  await logicalTime.close(page).click()
  await page.keyboard.press('ArrowRight')
  await expect(page).toHaveURL(/\/9\/.*clocks-closed$/)
  await expect(page.locator('[data-stage] [data-node="P1"]').first()).toBeVisible()
})

test('the Tools menu opens the diagram in another lab, and a reload restores it', async ({ page }) => {
  await open(page, '#/chord/chord-join-50/8')
  await startTool(page, 'logical-time')
  await event(page, 'c').click()
  await event(page, 'a').click()
  await logicalTime.vector(page).click()
  await logicalTime.cut(page).check()
  await expect(page).toHaveURL(/\/clocks-vector-c-a(-\d+){7}$/)
  await page.reload()
  await waitUntilReady(page)
  await expect(answer(page, 'order')).toContainText('a → b → c')
  await expect(answer(page, 'consistent')).toContainText('pred?')
  await expect(page.locator('[data-pane="Events"] table')).toBeVisible()
  await logicalTime.clearSelection(page).click()
  await expect(chosenEvents(page)).toHaveCount(0)

  await setHash(page, '#/raft/raft-election')
  await expect(page.locator('main')).toHaveAttribute('data-lab', 'raft')
  await expect(logicalTime.diagram(page)).toHaveCount(0)
})

test('dragging a handle makes the cut inconsistent, and a button repairs it', async ({ page }) => {
  await open(page, `${LESSON}/18/key-steps`)
  await expect(answer(page, 'consistent')).toBeVisible()
  const highlightedClaim = page.locator('[data-stage] mark')
  await expect(highlightedClaim).toHaveCount(1)
  const [from, to] = [await centerOf(handle(page, 'P3')), await centerOf(event(page, 'n'))]
  await page.mouse.move(from.x, from.y)
  await page.mouse.down()
  await page.mouse.move(to.x + 15, to.y, { steps: 4 })
  await page.mouse.up()
  await expect(answer(page, 'inconsistent')).toContainText(/P3.*P4.* q\).* o\)/)
  await expect(page.locator('[data-crossing="offending"]')).toHaveCount(1)
  await expect(highlightedClaim).toHaveCount(0)
  await expectNoViolations(page, 'an inconsistent cut')
  await logicalTime.makeConsistent(page).click()
  await expect(answer(page, 'consistent')).toBeVisible()
  await expect(handle(page, 'P4')).toHaveAttribute('aria-valuenow', '3')
})

test('the keyboard chooses events and moves the cut without stepping', async ({ page }) => {
  await open(page, `${LESSON}/18/key-steps`)
  await event(page, 'r').focus()
  for (const key of ['Enter', 'ArrowUp', 'ArrowUp', 'Space']) await page.keyboard.press(key)
  await expect(answer(page, 'order')).toContainText('p → r')
  await page.keyboard.press('Tab')
  await expect(handle(page, 'P1')).toBeFocused()
  await page.keyboard.press('Home')
  await expect(answer(page, 'inconsistent')).toBeVisible()
  await page.keyboard.press('ArrowRight')
  await expect(answer(page, 'consistent')).toBeVisible()
  await expect(page.locator('main')).toHaveAttribute('data-step', '18')
})

test('"Drop or delay a message" in the More menu returns to the nodes and opens a menu', async ({ page }) => {
  await open(page, `${LESSON}/4/key-steps`)
  await common.moreActions(page).click()
  await page.locator('[data-try="drop"]').click()
  await expect(page.getByRole('menu')).toBeVisible()
})

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true })

  test('a finger drags the cut', async ({ page }) => {
    await open(page, `${LESSON}/18/key-steps`)
    await expect(handle(page, 'P3')).toBeInViewport()
    const { x, y } = await centerOf(handle(page, 'P3'))
    const target = await centerOf(event(page, 'n'))
    const session = await page.context().newCDPSession(page)
    await session.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [{ x, y }] })
    await session.send('Input.dispatchTouchEvent', { type: 'touchMove', touchPoints: [{ x: target.x + 5, y }] })
    await session.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] })
    await expect(answer(page, 'inconsistent')).toBeInViewport()
  })
})
