import { selectors } from '../e2e/locators/browsers.ts'
import { expect, inEachBrowser, test } from './support/fixtures.ts'

inEachBrowser(() => {
  test('a live system runs, and no request fails after a replica recovers', async ({ app }) => {
    await app.open('quorum/live')
    await app.waitFor(selectors.liveNode('N2', 'down'))
    expect(await app.count(selectors.metGoal(3))).toBe(0)
    await app.click(selectors.liveNode('N2', 'down'))
    await app.click(selectors.firstMenuItem)
    await app.waitFor(selectors.liveNode('N2', 'up'))
    await app.waitFor(selectors.metGoal(3))
    expect(await app.text(selectors.narration)).toContain('N2')
  })
})
