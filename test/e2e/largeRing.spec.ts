import type { Page } from '@playwright/test'
import { chord, dht } from './locators/chord.ts'
import { common } from './locators/common.ts'
import { enterPresenterMode, expect, open, showState, test } from './support/fixtures.ts'
import { expectNarration, modelOf, plainNarration } from './support/model.ts'
import { expectStep, frameOf, pressTo } from './support/stepping.ts'

// Without motion, a step shows its final state at once.
test.use({ preferences: { sidePanel: 'State' }, contextOptions: { reducedMotion: 'reduce' } })

const LARGE = '#/chord/chord-4096-nodes'
const zoomOf = async (page: Page) => Number(await page.locator('[data-zoom]').getAttribute('data-zoom'))

/** Returns a hash of the canvas pixels, which is much cheaper than encoding them as an image. */
const canvasHash = (page: Page) =>
  page.locator('canvas[data-nodes]').evaluate((canvas: HTMLCanvasElement) => {
    // Read from a copy, because reading the original could change how the browser paints it.
    const copy = new OffscreenCanvas(canvas.width, canvas.height).getContext('2d')
    copy.drawImage(canvas, 0, 0)
    const pixels = new Int32Array(copy.getImageData(0, 0, canvas.width, canvas.height).data.buffer)
    let hash = 0
    for (const pixel of pixels) hash = Math.imul(hash ^ pixel, 16777619) + (hash >>> 15)
    return hash
  })

/** Returns the center of a node in page coordinates. */
async function centerOf(page: Page, id: number) {
  const box = await dht.node(page, id).locator('circle').first().boundingBox()
  if (box === null) throw new Error(`node ${id} is not drawn`)
  return { x: box.x + box.width / 2, y: box.y + box.height / 2 }
}

test('a ring of 4,096 nodes is painted, a lookup bypasses a crashed node, and stepping back shows the same frames', async ({
  page,
}) => {
  const model = await modelOf('chord-4096-nodes')
  await open(page, LARGE)
  await expect(page.locator('h1')).toContainText(model.scenario.title)
  await expect(page.locator('canvas[data-nodes="4096"]')).toBeVisible()
  await expect(chord.ring(page)).toHaveAccessibleName(/4,096/)
  expect(await page.locator('svg [data-node]').count()).toBeLessThan(60)

  const steps = [0]
  while (steps.at(-1) < model.lastStep) steps.push(model.recording.stopAfter(steps.at(-1)))
  expect(steps.length).toBeGreaterThan(14)
  const frames = []
  for (const step of steps) {
    if (step > 0) await pressTo(page, 'ArrowRight', step)
    frames.push({ marks: await frameOf(page), canvas: await canvasHash(page) })
  }
  await expect(common.stepForward(page)).toBeDisabled()
  await expectNarration(page, model, model.lastStep)
  await expect(plainNarration(page)).toContainText('873494')
  await expect(page.locator('[data-hop]').first()).toHaveAttribute('data-hop', '0 297 524710')
  expect(frames[1].canvas, 'a hop leaves the canvas unchanged').toBe(frames[0].canvas)
  expect(frames.at(-1).canvas, 'the crash is painted').not.toBe(frames[0].canvas)
  for (let i = steps.length - 2; i >= 0; i--) {
    await pressTo(page, 'ArrowLeft', steps[i])
    const back = { marks: await frameOf(page), canvas: await canvasHash(page) }
    expect(back, `back at step ${steps[i]}`).toEqual(frames[i])
  }
})

test('the large ring is zoomed by keys, wheel and buttons, in both themes and in presenter mode', async ({ page }) => {
  await test.step('the keys +, - and 0 zoom around the active node, and identifiers appear when zoomed in', async () => {
    await open(page, LARGE)
    await pressTo(page, 'ArrowRight', 1)
    const home = await canvasHash(page)
    await page.keyboard.press('+')
    expect(await zoomOf(page)).toBe(2)
    await page.keyboard.press('-')
    expect(await zoomOf(page)).toBe(1)
    expect(await canvasHash(page)).toBe(home)
    for (let i = 0; i < 7; i++) await page.keyboard.press('=')
    expect(await zoomOf(page)).toBe(128)
    // The view is centered on the node that has just searched its finger table.
    await expect(dht.node(page, 297)).toBeInViewport()
    // The size of a node does not grow with the zoom.
    const box = await dht.node(page, 297).locator('circle').first().boundingBox()
    expect(box?.width).toBeLessThan(40)
    await expect(
      chord
        .ring(page)
        .locator('svg text')
        .filter({ hasText: /^104\d{4}$/ })
        .first(),
    ).toBeVisible()
    await page.keyboard.press('0')
    expect(await zoomOf(page)).toBe(1)
    expect(await canvasHash(page)).toBe(home)
  })

  await test.step('the wheel zooms at the pointer, dragging pans, and the buttons also zoom', async () => {
    const at = await centerOf(page, 524710)
    await page.mouse.move(at.x, at.y)
    for (let i = 0; i < 5; i++) await page.mouse.wheel(0, -400)
    await expect.poll(() => zoomOf(page)).toBeGreaterThan(5)
    const zoomed = await centerOf(page, 524710)
    // The pointer is on a whole pixel, but the node may be between pixels.
    expect(Math.hypot(zoomed.x - at.x, zoomed.y - at.y)).toBeLessThan(1.5 * (await zoomOf(page)))
    await page.mouse.move(at.x + 60, at.y - 120)
    await page.mouse.down()
    await page.mouse.move(at.x + 100, at.y - 160, { steps: 4 })
    await page.mouse.up()
    const moved = await centerOf(page, 524710)
    expect(moved.x - zoomed.x).toBeCloseTo(40, 0)
    expect(moved.y - zoomed.y).toBeCloseTo(-40, 0)
    await chord.resetZoom(page).click()
    expect(await zoomOf(page)).toBe(1)
    await chord.zoomIn(page).click()
    expect(await zoomOf(page)).toBe(2)
    await chord.zoomOut(page).click()
    expect(await zoomOf(page)).toBe(1)
  })

  await test.step('changing the theme repaints the ring', async () => {
    const light = await canvasHash(page)
    await common.moreMenu(page).click()
    await common.themeItem(page).click()
    await expect.poll(() => canvasHash(page)).not.toBe(light)
  })

  await test.step('the keys zoom the ring in presenter mode', async () => {
    await enterPresenterMode(page)
    const home = await canvasHash(page)
    await page.keyboard.press('+')
    expect(await canvasHash(page)).not.toBe(home)
    await page.keyboard.press('0')
    expect(await canvasHash(page)).toBe(home)
  })
})

test('a node of the large ring is selected by keyboard and by a click', async ({ page }) => {
  await test.step('Up and Down move from node to node, and the selected node stays visible', async () => {
    await open(page, LARGE)
    await showState(page)
    await pressTo(page, 'ArrowRight', 1)
    for (let i = 0; i < 8; i++) await page.keyboard.press('+')
    await chord.ring(page).focus()
    const inspected = () => page.locator('[data-inspected]').filter({ visible: true }).getAttribute('data-inspected')
    const first = Number(await inspected())
    for (let i = 0; i < 12; i++) await page.keyboard.press('ArrowDown')
    const last = Number(await inspected())
    expect(last).toBeGreaterThan(first)
    await expect(dht.node(page, last)).toBeInViewport()
    await expect(dht.node(page, first)).not.toBeInViewport()
    await page.keyboard.press('Enter')
    await expect(common.nodeButtons(page)).toHaveAccessibleName(common.nameOfNodeButtons(last))
  })

  await test.step('a node on the canvas is selected by a click, and its menu crashes it', async () => {
    await page.keyboard.press('Escape')
    await page.keyboard.press('0')
    const box = (await chord.ring(page).boundingBox()) as {
      x: number
      y: number
      width: number
      height: number
    }
    // Click a quarter turn from the top: identifier 262144 is at three o'clock on this ring.
    const start = await centerOf(page, 297)
    const end = await centerOf(page, 524710)
    const at = { x: start.x + (end.y - start.y) / 2, y: (start.y + end.y) / 2 }
    expect(at.x).toBeLessThan(box.x + box.width)
    await page.mouse.move(at.x, at.y)
    await page.mouse.click(at.x, at.y)
    const chosen = page.locator('[data-inspected]').filter({ visible: true })
    await expect(chosen).toHaveAttribute('data-inspected', /^26[12]\d{3}$/)
    const id = Number(await chosen.getAttribute('data-inspected'))
    await expect(dht.node(page, id)).toBeVisible()
    await page.mouse.click(at.x, at.y, { button: 'right' })
    await common.crashItem(page).click()
    await expectStep(page, 2)
    await expect(plainNarration(page)).toContainText(String(id))
    // The branch has the same 4,096 nodes, one of which is down.
    await expect(page.locator('canvas[data-nodes="4096"]')).toBeVisible()
    await expect(dht.node(page, id)).toHaveAttribute('data-standing', 'down')
  })
})

test('the view keeps the active node visible only while Follow is on', async ({ page }) => {
  await open(page, LARGE)
  await pressTo(page, 'ArrowRight', 1)
  for (let i = 0; i < 6; i++) await page.keyboard.press('+')
  for (const step of [2, 4]) await pressTo(page, 'ArrowRight', step)
  await expect(dht.node(page, 787168)).not.toBeInViewport()
  const follow = chord.followEvent(page)
  await follow.click()
  await expect(follow).toHaveAttribute('aria-pressed', 'true')
  await expect(dht.node(page, 787168)).toBeInViewport()
  await pressTo(page, 'ArrowRight', 6)
  await expect(dht.node(page, 852989)).toBeInViewport()
  await expect(page.locator('[data-message][data-tone="told"] text')).toBeInViewport()
  await page.keyboard.press('v')
  await expect(follow).toHaveAttribute('aria-pressed', 'false')
})

test('a ring of 64 nodes needs no canvas; a ring of a few nodes has no zoom', async ({ page }) => {
  await open(page, '#/chord/chord-64-nodes')
  await expect(page.locator('canvas[data-nodes]')).toHaveCount(0)
  await open(page, '#/chord/chord-join-50')
  await expect(chord.zoomControls(page)).toHaveCount(0)
  const before = await frameOf(page)
  await page.keyboard.press('+')
  await chord.ring(page).hover()
  await page.mouse.wheel(0, -400)
  await page.mouse.move(0, 0)
  expect(await frameOf(page)).toBe(before)
})

test.describe('by touch', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true })

  test('a double tap beside the nodes zooms in, the zoom buttons are large enough, and nothing overflows', async ({
    page,
  }) => {
    await open(page, LARGE)
    await pressTo(page, 'ArrowRight', 1)
    const at = await centerOf(page, 524710)
    // Disable timers. A timer ends the wait for the second tap, and on a busy machine it could fire too early.
    await page.evaluate(() => void Object.assign(window, { setTimeout: () => -1 }))
    await page.touchscreen.tap(at.x - 110, at.y - 10)
    await page.touchscreen.tap(at.x - 110, at.y - 10)
    await expect.poll(() => zoomOf(page)).toBe(2)
    const button = await chord.zoomIn(page).boundingBox()
    expect(button?.width).toBeGreaterThanOrEqual(44)
    const overflow = await page.evaluate(() => document.documentElement.scrollWidth > innerWidth)
    expect(overflow).toBe(false)
  })
})
