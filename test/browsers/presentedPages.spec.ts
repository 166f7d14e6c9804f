// Presenter mode enlarges these pages with CSS `zoom`, which each browser implements differently.
import { selectors } from '../e2e/locators/browsers.ts'
import type { App } from './support/app.ts'
import { expect, inEachBrowser, test } from './support/fixtures.ts'
import { expectSameScreen } from './support/visualComparison.ts'

async function present(app: App, route: string, content: string): Promise<void> {
  await app.open(route)
  await app.waitFor(content)
  await app.present()
}

/** The area between the sentence and the slider. Those two are excluded because browsers draw them differently. */
const region = { x: 0, y: 145, width: Infinity, height: 555 }

inEachBrowser(() => {
  test('the directory page puts headings and keys where Chromium does, and a click adds a node', async ({
    app,
    reference,
  }) => {
    await Promise.all([app, reference].map((item) => present(item, 'chord/directory', selectors.node(15))))
    await expectSameScreen('directory', app, reference, { blockSize: 24, tolerance: 35, region })

    // Nodes 15 and 20 are close, so the point between them is on the ring, at identifier 17 or 18.
    const [from, to] = [
      await reference.center(selectors.nodeCircle(15)),
      await reference.center(selectors.nodeCircle(20)),
    ]
    await app.driver.click({ x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 })
    await expect.poll(() => app.count(`${selectors.node(17)}, ${selectors.node(18)}`)).toBe(1)
  })

  test('hatched areas are as dense as in Chromium', async ({ app, reference }) => {
    await Promise.all([app, reference].map((item) => present(item, 'mesos/sharing/90/nothing', selectors.computedPage)))
    await expectSameScreen('hatching', app, reference, { blockSize: 48, tolerance: 15, region })
  })
})
