import { manual } from './locators/manual.ts'
import { expectNoViolations } from './support/accessibility.ts'
import { expect, open, test, waitUntilReady } from './support/fixtures.ts'

test('Help opens the manual, and the manual opens a scenario', async ({ page, context }) => {
  await open(page, '#/chord/chord-lookup-37')
  await page.keyboard.press('?')
  const [tab] = await Promise.all([context.waitForEvent('page'), manual.topicLink(page).click()])
  await expect(tab).toHaveURL(/\/manual\/chord\.html$/)
  await expect(tab.locator('main img').first()).toHaveJSProperty('complete', true)
  await expect(tab.locator('main img').first()).not.toHaveJSProperty('naturalWidth', 0)
  await expectNoViolations(tab, 'the Chord page of the manual')

  await manual.pageLink(manual.contents(tab), 'lectures').click()
  await manual.appLink(tab, 'chord/chord-join-50').click()
  await waitUntilReady(tab)
  await expect(tab.locator('main')).toHaveAttribute('data-lab', 'chord')
})

test('the server redirects to the manual’s folder, and sends images with their type', async ({ request }) => {
  const index = await request.get('./manual')
  expect(index.url()).toMatch(/\/any\/path\/manual\/$/)
  expect(index.headers()['content-type']).toContain('text/html')
  const image = await request.get('./manual/images/chord.webp')
  expect(image.headers()['content-type']).toBe('image/webp')
})
