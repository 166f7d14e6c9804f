import type { Locator, Page } from '@playwright/test'
import { ink, lecture } from './locators/presenting.ts'
import { expectNoViolations } from './support/accessibility.ts'
import { expect, openAsUser, test } from './support/fixtures.ts'

test.use({ fresh: true, contextOptions: { reducedMotion: 'reduce' } })

async function findCenter(shape: Locator) {
  const { x, y, width, height } = await shape.boundingBox()
  return { x: x + width / 2, y: y + height / 2 }
}

async function drawCircle(page: Page, { x, y }: { x: number; y: number }) {
  await page.mouse.move(x + 32, y)
  await page.mouse.down()
  for (let i = 1; i <= 16; i++)
    await page.mouse.move(x + 32 * Math.cos((i * Math.PI) / 8), y + 32 * Math.sin((i * Math.PI) / 8))
  await page.mouse.up()
}

test('ink stays on its node and its screen after a reload and a resize, until it is cleared', async ({ page }) => {
  await openAsUser(page, '#/lecture-1/screen/node-50-joins/2')
  // A browser cannot resize a window in full screen.
  await page.evaluate(() => Object.defineProperty(document, 'fullscreenEnabled', { value: false }))
  await page.keyboard.press('p')
  await ink.draw(page).click()
  await expect(ink.undo(page)).toBeVisible()
  const node = page.locator('main svg [data-node="58"]').first()
  const expectInkOnNode = () =>
    expect(async () => {
      const [stroke, target] = [await findCenter(ink.strokes(page)), await findCenter(node)]
      expect(Math.hypot(stroke.x - target.x, stroke.y - target.y)).toBeLessThan(4)
    }).toPass()
  const url = page.url()
  await drawCircle(page, await findCenter(node))
  await expectInkOnNode()
  await expectNoViolations(page)

  const number = Number(await lecture.screenNumber(page).textContent())
  await page.keyboard.press('o')
  await expect(ink.board(page)).toBeVisible()
  await expect(ink.strokes(page)).toHaveCount(0)
  await drawCircle(page, { x: 300, y: 300 })
  await expect(ink.strokes(page)).toHaveCount(1)
  await page.keyboard.press('PageDown')
  await expect(lecture.screenNumber(page)).toHaveText(String(number + 1))
  await expect(ink.board(page)).toBeHidden()
  await expect(ink.strokes(page)).toHaveCount(0)
  await page.keyboard.press('PageUp')
  await expect(page).toHaveURL(url)

  await page.reload()
  await expectInkOnNode()
  await page.setViewportSize({ width: 900, height: 900 })
  await expectInkOnNode()

  await page.keyboard.press('i')
  await ink.clearAll(page).click()
  await expect(ink.strokes(page)).toHaveCount(0)
  await page.keyboard.press('Control+z')
  await expectInkOnNode()
  await page.keyboard.press('Escape')
  await expect(ink.strokes(page)).toHaveCount(0)
})
