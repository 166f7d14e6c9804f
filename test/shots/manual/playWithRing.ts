// The README's animation of "Build your own ring": add nodes, drag the key and crash a node.
import type { Page } from '@playwright/test'
import { build } from '../../e2e/locators/build.ts'
import { chord, dht } from '../../e2e/locators/chord.ts'
import { common } from '../../e2e/locators/common.ts'
import { expect, openAsUser, waitUntilReady } from '../../e2e/support/fixtures.ts'
import { findPointOnRing } from '../../e2e/support/ringPoints.ts'

const DRAG_FRAME_MS = 300
const AIMING_MS = 800
const READING_MS = 2200

/** The pictures are taken with reduced motion, where the clock does not run by itself. */
export async function skipToSettled(page: Page) {
  await expect(build.clock(page, 'paused')).toBeVisible()
  await waitUntilReady(page)
  await expect(page.locator('main')).toHaveAttribute('data-recording', 'false')
  await page.keyboard.press('End')
  await expect(build.clock(page, 'settled')).toBeVisible()
}

export async function playWithRing(page: Page, addFrame: (duration_ms: number) => Promise<void>) {
  const pointAt = async (id: number) => {
    await page.mouse.move(...(await findPointOnRing(page, id)))
    await addFrame(AIMING_MS)
  }
  const showResult = async (sentence: string) => {
    await skipToSettled(page)
    await expect(page.locator('main')).toContainText(sentence)
    await waitUntilReady(page)
    await addFrame(READING_MS)
  }

  await openAsUser(page, '#/chord/chord-build')
  await page.evaluate(drawPointer)
  await showResult('finds key 33 at node 41')
  for (const id of [12, 52]) {
    await pointAt(id)
    await page.mouse.down()
    await page.mouse.up()
    await showResult(`Node ${id} has joined`)
  }

  await pointAt(33)
  await page.mouse.down()
  for (let id = 35; id <= 47; id += 2) {
    await page.mouse.move(...(await findPointOnRing(page, id)))
    await expect(page.locator('main')).toContainText(`would find key ${id}`)
    await addFrame(DRAG_FRAME_MS)
  }
  await page.mouse.up()
  await showResult('finds key 47 at node 52')

  await dht.node(page, 52).click()
  await expect(common.crashButton(page)).toBeVisible()
  await addFrame(AIMING_MS)
  await chord.crashSelected(page).hover()
  await addFrame(AIMING_MS)
  await chord.crashSelected(page).click()
  await expect(build.wrongBeliefs(page).first()).toBeVisible()
  await addFrame(READING_MS)
  await showResult('The ring is repaired without node 52')
}

/** Runs in the browser. A screenshot has no mouse pointer, so the page draws one. */
function drawPointer() {
  const pointer = document.createElement('div')
  pointer.style.cssText = 'position: fixed; top: -50px; z-index: 9999; pointer-events: none'
  pointer.innerHTML =
    '<svg width="22" height="30"><path d="M1 1v23l6-5 4 9 4-2-4-9h8z" fill="black" stroke="white" stroke-width="1.5"/></svg>'
  document.body.append(pointer)
  const follow = ({ clientX, clientY }: PointerEvent) =>
    Object.assign(pointer.style, { left: `${clientX}px`, top: `${clientY}px` })
  addEventListener('pointermove', follow, { capture: true })
}
