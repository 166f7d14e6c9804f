import type { Page } from '@playwright/test'
import type { NoteFigure } from './measure.ts'
import { dropAndRecord, PHONE_CPU_SLOWDOWN, withBuiltPage } from './page.ts'

const NODES = 32
const TARGET_FRAME_RATE = 30
/** The pointer circles the ring once in this time. */
const DURATION_ms = 5000

/** With 1,024 identifiers, the key changes in every frame, so the page can skip no work. */
const SCENARIO = {
  schema: 'clusterscope/1',
  lab: 'chord',
  title: 'bench',
  basedOn: 'chord-build',
  config: { bits: 10, nodes: { count: NODES, placement: 'even' }, successors: 2, routing: 'finger', autoRepair: true },
  actions: [{ do: 'lookup', from: 0, key: 496 }],
}

/** Drags the key once around the ring, with input events that the browser treats like those of a real mouse. */
export async function measureKeyDrag(page: Page, url: string) {
  await page.goto(`${url}#/chord/chord-build`)
  await page.locator('main[data-ready="true"][data-recording="false"]').waitFor()
  await page.evaluate(dropAndRecord, JSON.stringify(SCENARIO))
  await page.keyboard.press('End')
  await page.locator('[data-clock="settled"]').waitFor()
  const findCenter = (selector: string) =>
    page.locator(selector).evaluate((shape) => {
      const { x, y, width, height } = shape.getBoundingClientRect()
      return { x: x + width / 2, y: y + height / 2 }
    })
  const [center, key] = [await findCenter('[data-ring-track]'), await findCenter('[data-grip="lookup-key"]')]
  const [radius, start] = [
    Math.hypot(key.x - center.x, key.y - center.y),
    Math.atan2(key.y - center.y, key.x - center.x),
  ]

  const devTools = await page.context().newCDPSession(page)
  await devTools.send('Emulation.setCPUThrottlingRate', { rate: PHONE_CPU_SLOWDOWN })
  await page.mouse.move(key.x, key.y)
  await page.mouse.down()
  // The counter must run before the first move, because the browser handles input before a script.
  const counter = await page.evaluateHandle(startCountingFrames)
  const begun = performance.now()
  while (performance.now() - begun < DURATION_ms) {
    const angle = start + (2 * Math.PI * (performance.now() - begun)) / DURATION_ms
    const position = { x: center.x + radius * Math.cos(angle), y: center.y + radius * Math.sin(angle) }
    // A browser merges the moves of a real mouse while it is busy, but it would queue injected moves.
    await devTools.send('Input.dispatchMouseEvent', { type: 'mouseMoved', button: 'left', buttons: 1, ...position })
  }
  const elapsed_ms = performance.now() - begun
  const { frames, laggingFrames } = await counter.jsonValue()
  await page.keyboard.press('Escape')
  await page.mouse.up()
  return { framesPerSecond: (1000 * frames) / elapsed_ms, laggingFrames }
}

/** Target: the route follows a dragged key at 30 frames per second or more. */
export function benchmarkKeyDrag(note: NoteFigure): Promise<void> {
  console.log(`\nChord in Chromium: drag a key around ${NODES} nodes, with the CPU slowed ${PHONE_CPU_SLOWDOWN} times`)
  return withBuiltPage(async (browser, url) => {
    const page = await browser.newPage({ viewport: { width: 1366, height: 768 }, serviceWorkers: 'block' })
    const figures = await measureKeyDrag(page, url)
    note(
      { part: 'drag', nodes: NODES, ...figures },
      `the route follows at ${figures.framesPerSecond.toFixed(0)} frames per second (target: ${TARGET_FRAME_RATE}), ` +
        `and the finger table lags behind it in ${figures.laggingFrames} frames`,
    )
  })
}

/**
 * Runs in the browser. Counts the frames that draw the route of another key than the frame before, and the frames in
 * which the highlighted finger is not the route's first hop.
 */
function startCountingFrames() {
  const counts = { frames: 0, laggingFrames: 0 }
  let shownKey: string | undefined
  function inspectFrame(): void {
    requestAnimationFrame(inspectFrame)
    const preview = document.querySelector<SVGElement>('[data-dragged-key]')
    if (preview === null || preview.dataset.draggedKey === shownKey) return
    shownKey = preview.dataset.draggedKey
    counts.frames++
    const firstHop = preview.querySelector<SVGElement>('[data-hop]')?.dataset.hop?.split(' ').at(-1)
    const finger = document.querySelector('[data-finger-row][aria-current] [data-field="node"]')
    if (finger !== null && finger.textContent !== firstHop) counts.laggingFrames++
  }
  inspectFrame()
  return counts
}
