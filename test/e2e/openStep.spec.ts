import { common } from './locators/common.ts'
import { messages } from './locators/messages.ts'
import { keySteps } from './locators/presenting.ts'
import { enterPresenterMode, expect, openAsUser, test, waitUntilReady } from './support/fixtures.ts'
import { modelOf, plainNarration } from './support/model.ts'
import { expectStep } from './support/stepping.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

const WRITE = '#/mapreduce/mapreduce-hdfs-write'

async function openAckStep(page) {
  const { keySteps: steps } = await modelOf('mapreduce-hdfs-write')
  await openAsUser(page, WRITE)
  for (let i = 0; i < 3; i++) await page.keyboard.press('ArrowRight')
  await expectStep(page, steps[3].step)
  return steps
}

test('the arrow keys go through the messages of an opened step, and then go on with the lesson', async ({ page }) => {
  const steps = await openAckStep(page)
  await page.keyboard.press('ArrowLeft')
  await messages.openStep(page).click()
  await expect(messages.lanes(page)).toHaveText([messages.clientLane('w1'), 'namenode', 'w1', 'w3', 'w4'])
  await expect(messages.currentArrows(page)).toHaveText(/^1\. blk_1/)
  await expect(messages.counter(page)).toHaveText(messages.position(3, 6, 1, 3))
  await expect(page.locator('[data-figure] [data-message]').first()).toContainText('blk_1')
  for (const number of [2, 3]) {
    await page.keyboard.press('ArrowRight')
    await expect(messages.currentArrows(page)).toHaveText(new RegExp(`^${number}\\. blk_1`))
  }
  await common.stepForward(page).click()
  await expect(messages.panel(page)).toHaveCount(0)
  await expect(plainNarration(page)).toHaveText(steps[3].claim)
  await page.keyboard.press('ArrowRight')

  for (const close of [
    () => page.keyboard.press('ArrowLeft'),
    () => page.keyboard.press('Escape'),
    () => page.keyboard.press('b'),
    () => messages.close(page).click(),
    () => page.reload().then(() => waitUntilReady(page)),
  ]) {
    await expect(page).toHaveURL(new RegExp(`/${steps[4].step}(/|$)`))
    await page.keyboard.press('m')
    await expect(messages.currentArrows(page)).toHaveText(/^1\. ack/)
    await close()
    await expect(plainNarration(page)).toHaveText(steps[4].claim)
    await expect(messages.panel(page)).toHaveCount(0)
  }

  await test.step('a jump out of the step closes it', async () => {
    await messages.openStep(page).click()
    await page.locator(`[data-milestone="${steps[0].step}"]`).click()
    await expect(keySteps.switchOn(common.timeline(page))).toHaveAttribute('aria-pressed', 'true')
    await expect(messages.panel(page)).toHaveCount(0)
  })
})

test('the whole diagram is copied as a picture', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write'])
  await openAckStep(page)
  await page.keyboard.press('ArrowRight')
  await messages.openStep(page).click()
  await messages.copy(page).click()
  await expect(common.infoNotices(page)).toBeVisible()
  const picture = await page.evaluate(async () => {
    const [item] = await navigator.clipboard.read()
    const { width, height } = await createImageBitmap(await item.getType('image/png'))
    return { width, height }
  })
  const diagram = await page.locator('[data-sequence-diagram]').boundingBox()
  expect(diagram.height).toBeGreaterThan((await messages.panel(page).boundingBox()).height)
  expect(picture).toEqual({ width: Math.round(2 * diagram.width), height: Math.round(2 * diagram.height) })
})

test('a lecturer opens a step while presenting, and Esc closes only the step', async ({ page }) => {
  const steps = await openAckStep(page)
  await enterPresenterMode(page)
  await messages.openStep(page).click()
  await expect(messages.arrows(page)).toHaveCount(2)
  await page.keyboard.press('Escape')
  await expect(plainNarration(page)).toHaveText(steps[3].claim)
  await expect(page.locator('main[data-presenting]')).toBeVisible()
})

test('on a phone, the diagram replaces the figure, and offers All messages', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 })
  await openAckStep(page)
  await messages.openStep(page).click()
  await expect(messages.currentArrows(page)).toBeInViewport()
  await expect(common.stage(page)).toBeHidden()
  await keySteps.switchOff(page).click()
  await expect(common.stage(page)).toBeVisible()
  await expect(common.timeline(page)).toHaveAttribute('data-pace', 'events')
})

test('an opened step keeps the lecture’s screen and its address', async ({ page }) => {
  await openAsUser(page, '#/lecture-1/screen/node-50-joins/3')
  const [sentence, url] = [await plainNarration(page).textContent(), page.url()]
  await page.keyboard.press('m')
  await expect(messages.currentArrows(page).first()).toBeVisible()
  await page.keyboard.press('ArrowRight')
  await expect(messages.currentArrows(page)).toHaveText(/^2\./)
  await page.keyboard.press('Escape')
  await expect(plainNarration(page)).toHaveText(sentence)
  await expect(page).toHaveURL(url)
})
