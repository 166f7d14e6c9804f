import type { Locator, Page } from '@playwright/test'
import { sentenceToText } from '../../src/engine/record/stepNote.ts'
import { findKeysReassignedByNodeMove, narrateNodeMove } from '../../src/labs/chord/model/nodeMove.ts'
import { buildRingSnapshot } from '../../src/labs/chord/model/ringSnapshot.ts'
import { describeAllowedChallengeActions } from '../../src/narration/challengeMoves.ts'
import { getDisplayedStepDetails } from '../../src/scene/frameFocus.ts'
import type { Point } from '../../src/scene/graphics/geometry.ts'
import { common } from './locators/common.ts'
import { dragging, dragPreview, messageMenu } from './locators/manualActions.ts'
import { mesos } from './locators/mesos.ts'
import { expectNoViolations } from './support/accessibility.ts'
import { expect, open, showState, test, waitForPaint } from './support/fixtures.ts'
import { expectNarration, modelOf, plainNarration } from './support/model.ts'
import { expectStep, lastStep, pointersOf, pressTo, setTableView } from './support/stepping.ts'
import { branchActionKinds } from './support/url.ts'

test.use({ preferences: { sidePanel: 'State' }, contextOptions: { reducedMotion: 'reduce' } })

const narration = (page: Page) => common.narration(page)
const branch = (page: Page) => common.branchMenu(page, 2, 2)
const figure = (page: Page) => common.figure(page)
const node = (page: Page, id: number | string) => figure(page).locator(`svg [data-node="${id}"]`)
const messages = (page: Page) => figure(page).locator('svg [data-message]')

async function centerOf(target: Locator): Promise<Point> {
  // The previous action may have resized the figure. After a pan, clicks are also ignored until a timer fires.
  await waitForPaint(target.page())
  const box = await target.boundingBox()
  if (box === null) throw new Error('There is nothing to take hold of')
  return { x: box.x + box.width / 2, y: box.y + box.height / 2 }
}

/** Drags an element without releasing it, and returns a function that releases it. */
async function drag(page: Page, target: Locator, to: Point, by: 'mouse' | 'finger' = 'mouse') {
  const from = await centerOf(target)
  if (by === 'mouse') {
    await page.mouse.move(from.x, from.y)
    await page.mouse.down()
    await page.mouse.move(to.x, to.y, { steps: 2 })
    return () => page.mouse.up()
  }
  const screen = await page.context().newCDPSession(page)
  await screen.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [from] })
  for (const point of [{ x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 }, to])
    await screen.send('Input.dispatchTouchEvent', { type: 'touchMove', touchPoints: [point] })
  return () => screen.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] })
}

async function between(page: Page, a: number, b: number): Promise<Point> {
  const [one, other] = [await centerOf(node(page, a)), await centerOf(node(page, b))]
  return { x: (one.x + other.x) / 2, y: (one.y + other.y) / 2 }
}

async function press(page: Page, ...keys: string[]) {
  for (const key of keys) await page.keyboard.press(key)
}

async function startDragFromMenu(page: Page, item: (page: Page) => Locator) {
  await item(page).press('Enter')
  await expect(dragging.toolbar(page)).toBeFocused()
}

test('dragging a node previews the keys that would move, Escape cancels, and the keyboard can also move it', async ({
  page,
}) => {
  await open(page, '#/chord/chord-join-50/16')
  const release = await drag(page, node(page, 32), await between(page, 20, 32))
  const model = await modelOf('chord-join-50')
  const frame = model.recording.frame(16)
  const layout = buildRingSnapshot(frame, getDisplayedStepDetails(frame))
  const preview = (position: number) =>
    sentenceToText(narrateNodeMove(32, position, findKeysReassignedByNodeMove(layout, 32, position)))
  await expect(plainNarration(page)).toContainText(preview(26))
  await press(page, 'Escape')
  await release()
  await expectNarration(page, model, 16)
  await node(page, 32).click()
  await common.moreNodeActions(page).press('Enter')
  await startDragFromMenu(page, dragging.moveNodeItem)
  await press(page, 'Shift+ArrowRight', 'ArrowLeft')
  await expect(plainNarration(page)).toContainText(preview(41))
  await expectNoViolations(page, 'a node in the hand')
  await press(page, 'Enter')
  await expect(branch(page)).toBeVisible()
  await press(page, 'End')
  await setTableView(page)
  await expect.poll(() => pointersOf(page, 35)).toMatchObject({ pred: 20, succ: 41 })
})

test('a click shows a node’s buttons beside it, and a drag that starts in the figure selects no text', async ({
  page,
}) => {
  await open(page, '#/raft/raft-request/12')
  await messages(page).first().hover()
  await expect(messages(page).first()).toHaveCSS('cursor', 'grab')
  const server = node(page, 'S4').first()
  const release = await drag(page, server, await centerOf(narration(page)))
  await release()
  expect(await page.evaluate(() => String(getSelection()))).toBe('')

  await server.click()
  await common.crashButton(page).hover()
  await expectNoViolations(page, 'the buttons of a node')
  await press(page, 'ArrowRight')
  await expect(common.nodeButtons(page)).toBeHidden()
  await server.click()
  await common.crashButton(page).click()
  await expect.poll(() => branchActionKinds(page)).toContain('crash')
  await expect(common.nodeButtons(page)).toBeHidden()
})

test('a message moved past another message arrives after it, by mouse and by keyboard', async ({ page }) => {
  await open(page, '#/quorum/quorum-stale-read/1')
  const release = await drag(page, messages(page).first(), await centerOf(messages(page).last()))
  await expect(narration(page)).toContainText(dragPreview.reordered)
  await release()
  await expect(branch(page)).toBeVisible()
  await press(page, 'Control+z')
  await expectStep(page, 1)
  await showState(page)
  await page.locator('[data-flying]').first().press('Enter')
  await startDragFromMenu(page, messageMenu.reorder)
  await press(page, 'ArrowRight')
  await expect(narration(page)).toContainText(dragPreview.arrivesAfter)
  await press(page, 'Enter')
  await expectStep(page, 2)
  await expect.poll(() => branchActionKinds(page).at(-1)).toBe('delay')
})

test('on a zoomed ring, a drag pans the view unless it starts on the selected node', async ({ page }) => {
  await open(page, '#/chord/chord-64-nodes/1')
  await press(page, '+')
  const target = node(page, 15).locator('circle').first()
  const start = await centerOf(target)
  const endPan = await drag(page, target, { x: start.x + 40, y: start.y })
  await endPan()
  await expect.poll(async () => (await centerOf(target)).x).toBeGreaterThan(start.x + 30)
  const panned = await centerOf(target)
  await page.mouse.click(panned.x, panned.y)
  const release = await drag(page, target, { x: panned.x + 30, y: panned.y })
  await expect(narration(page)).toContainText(dragPreview.rejoins(15))
  expect((await centerOf(target)).x).toBeCloseTo(panned.x, 0)
  await release()
  await expect(branch(page)).toBeVisible()
})

test('canceling a task drag over an agent places no task', async ({ page }) => {
  const { task, agent } = await openOffer(page)
  const release = await drag(page, task, agent)
  await expect(narration(page)).toContainText(dragPreview.taskOverAgent)
  await press(page, 'Escape')
  await release()
  await expect(narration(page)).not.toContainText(dragPreview.taskOverAgent)
  await expect(mesos.declineAll(page)).toBeVisible()
  await expect(mesos.sendAnswer(page)).toHaveCount(0)
})

async function openOffer(page: Page) {
  await open(page, '#/mesos/mesos-answer-yourself')
  await press(page, 'End')
  await expect(mesos.answerButton(page, 'Hadoop')).toBeVisible()
  return { task: mesos.task(page, 'task 1'), agent: await centerOf(node(page, 'S1')) }
}

test.describe('by touch', () => {
  test.use({ hasTouch: true })

  test.describe('without panels', () => {
    test.use({ preferences: {} })
    test('on a phone, a challenge rejects moving a node but allows dragging a message away to drop it', async ({
      page,
    }) => {
      await page.setViewportSize({ width: 390, height: 844 })
      await open(page, '#/chord/chord-challenge-unheard/6')
      const putBack = await drag(page, node(page, 32), await between(page, 20, 32), 'finger')
      await expect(narration(page)).toContainText(
        describeAllowedChallengeActions((await modelOf('chord-challenge-unheard')).scenario.allowed),
      )
      await press(page, 'Escape')
      await putBack()
      const release = await drag(page, messages(page), await between(page, 8, 20), 'finger')
      await expect(narration(page)).toContainText(dragPreview.lost)
      await release()
      await expect(messages(page)).toHaveAttribute('data-tone', 'lost')
    })
  })

  test('the read quorum is dragged to another replica, then moved by button and by keyboard', async ({ page }) => {
    await open(page, '#/quorum/quorum-stale-read')
    await showState(page)
    await pressTo(page, 'End', await lastStep(page))
    const release = await drag(
      page,
      page.locator('[data-grip] rect').last(),
      await centerOf(node(page, 'N2')),
      'finger',
    )
    await expect(narration(page)).toContainText(dragPreview.readsFrom('N2'))
    await release()
    await expect(page.locator('[data-flying]')).toHaveText([/N2/])
    await node(page, 'reader').tap()
    await common.moreNodeActions(page).tap()
    await startDragFromMenu(page, dragging.moveReadQuorumItem)
    await press(page, 'ArrowRight')
    await dragging.moveOn(page).tap()
    await dragging.release(page).tap()
    await expect(page.locator('[data-flying]').first()).toContainText('N4')
  })

  test('a task is dragged onto an agent', async ({ page }) => {
    const { task, agent } = await openOffer(page)
    const release = await drag(page, task, agent, 'finger')
    await release()
    await expect(narration(page)).toContainText(dragPreview.taskOnAgent)
  })
})
