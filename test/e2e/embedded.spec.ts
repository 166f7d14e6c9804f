import { readFileSync } from 'node:fs'
import type { FrameLocator, Page } from '@playwright/test'
import { common } from './locators/common.ts'
import { exporting } from './locators/exporting.ts'
import { keySteps } from './locators/presenting.ts'
import { expectNoViolations } from './support/accessibility.ts'
import { expect, open, test } from './support/fixtures.ts'
import { expectNarration, modelOf } from './support/model.ts'

const LAST_STEP = 16

/** Opens a third-party page, served from the same server, that contains `body` and records the messages it receives. */
async function openHostPage(page: Page, body: string) {
  await page.route('**/somebodys-page', (route) =>
    route.fulfill({
      contentType: 'text/html',
      body: `<!doctype html><title>Notes</title><script>
        heard = []
        addEventListener('message', ({ data }) => heard.push(data))
      </script>${body}`,
    }),
  )
  await page.goto('./somebodys-page')
}

const receivedMessages = (page: Page) => page.evaluate('heard')

/** Returns the embed code that the More menu copies for a step of join(50). */
async function copyEmbedCode(page: Page, step: number, item = exporting.copyEmbedCode): Promise<string> {
  await page.addInitScript(() => {
    Object.defineProperty(navigator, 'clipboard', {
      value: { writeText: async (text: string) => Object.assign(window, { copied: text }) },
    })
  })

  await open(page, `#/chord/chord-join-50/${step}`)
  await common.shareMenu(page).click()
  await exporting.embedItem(page).click()
  await item(page).click()
  await expect(exporting.embedCodeCopied(page)).toBeVisible()
  return page.evaluate('copied')
}

async function expectStep(frame: FrameLocator, step: number) {
  await expect(frame.locator('main')).toHaveAttribute('data-step', String(step))
}

test.describe('a run embedded in another page', () => {
  test.use({ fresh: true })

  for (const sandbox of ['', 'sandbox="allow-scripts"']) {
    test(`steps by button, key and postMessage, and reports its start and end ${sandbox || 'without a sandbox'}`, async ({
      page,
    }) => {
      const code = await copyEmbedCode(page, LAST_STEP - 3)
      await openHostPage(page, code.replace('<iframe', `<iframe ${sandbox}`))
      const frame = page.frameLocator('iframe')
      await expectStep(frame, LAST_STEP - 3)
      expect(await page.locator('iframe').boundingBox()).toMatchObject({ width: 800, height: 500 })
      await expect(frame.getByRole('banner')).toHaveCount(0)
      await expect(exporting.fullAppLink(frame)).toHaveAttribute('href', /^[^?]*#\/chord\/chord-join-50\/13/)

      // Manual actions are not available.
      await frame.locator('svg [data-node="58"]').click()
      await expect(common.nodeButtons(frame)).toHaveCount(0)
      await frame.locator('svg [data-node="58"]').click({ button: 'right' })
      await expect(frame.getByRole('menu')).toHaveCount(0)
      await page.keyboard.press('ArrowRight')
      await expectStep(frame, LAST_STEP - 2)
      const send = (data: unknown) => page.evaluate((data) => window.frames[0]?.postMessage(data, '*'), data)
      await send({ type: 'clusterscope', go: 'toStart' })
      await send({ type: 'clusterscope', go: 'forward' })
      await expectStep(frame, LAST_STEP - 1)
      await common.stepForward(frame).click()
      await expectStep(frame, LAST_STEP)
      expect(await receivedMessages(page)).toEqual([])
      await page.keyboard.press('ArrowRight')
      await expect.poll(() => receivedMessages(page)).toEqual([{ type: 'clusterscope', at: 'end' }])

      await send({ type: 'clusterscope', go: 'back' })
      await expectStep(frame, LAST_STEP - 1)
      await page.keyboard.press('Home')
      await expectStep(frame, 0)
      await page.keyboard.press('ArrowLeft')
      await expect.poll(() => receivedMessages(page)).toContainEqual({ type: 'clusterscope', at: 'start' })
    })
  }

  test('steps by key steps if the embed code asks for it, and reports the first and the last one', async ({ page }) => {
    await page.emulateMedia({ reducedMotion: 'reduce' })
    const steps = (await modelOf('chord-join-50')).keySteps.map(({ step }) => step)
    await openHostPage(page, await copyEmbedCode(page, steps[0], exporting.copyKeyStepEmbedCode))
    const frame = page.frameLocator('iframe')
    const go = (go: string) =>
      page.evaluate((go) => window.frames[0].postMessage({ type: 'clusterscope', go }, '*'), go)
    await expect(keySteps.position(frame, 1, steps.length)).toBeVisible()
    await expect(exporting.fullAppLink(frame)).toHaveAttribute('href', /^[^?]*#/)
    await go('back')
    for (const step of steps) {
      await expectStep(frame, step)
      await go('forward')
    }
    await expect.poll(() => receivedMessages(page)).toMatchObject([{ at: 'start' }, { at: 'end' }])
    await expectStep(frame, steps.at(-1))
    await expect(common.stepForward(frame)).toBeDisabled()
  })

  test('stores nothing, and uses the requested light or dark theme', async ({ page }) => {
    await page.emulateMedia({ colorScheme: 'dark' })
    await page.goto('./?embed=light#/chord/chord-join-50')
    await expect(page.locator('main')).toHaveAttribute('data-step', '0')
    await expect(page.locator('html')).toHaveAttribute('data-theme', 'light')
    await page.goto('./?embed#/chord/chord-join-50')
    await expect(page.locator('main')).toHaveAttribute('data-step', '0')
    await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark')
    expect(await page.evaluate(() => localStorage.length + sessionStorage.length)).toBe(0)
    await page.emulateMedia({ reducedMotion: 'reduce' })
    await expectNoViolations(page, 'embedded')
  })

  test('ends when only routine steps remain, and shows the key steps in key step mode', async ({ page }) => {
    await page.goto('./?embed#/mesos/mesos-drf')
    const run = page.locator('main')
    await expect(run).toHaveAttribute('data-step', '0')
    await page.keyboard.press('End')
    await expect(run).toHaveAttribute('data-step', '76')
    await page.keyboard.press('ArrowLeft')
    await expect(run).toHaveAttribute('data-step', '74')
    await expect(common.stepForward(page)).toBeDisabled()
    await expect(keySteps.position(run, 76, 76)).toBeVisible()
    await page.keyboard.press('b')
    await keySteps.goTo(page, 6).click()
    await expect(keySteps.position(run, 6, 6)).toBeVisible()
  })

  test('a URL with only a lab shows the default scenario of the first release', async ({ page }) => {
    for (const name of ['quorum-put-at-3-get-at-3', 'raft-request', 'tiers-request']) {
      await page.goto(`./?embed#/${name.split('-')[0]}`)
      await expectNarration(page, await modelOf(name), 0)
    }
  })

  test('a long sentence fits in a small frame', async ({ page }) => {
    await page.goto('./?embed#/quorum/quorum-put-at-3-get-at-3')
    const sentence = common.narration(page)
    await expectNarration(page, await modelOf('quorum-put-at-3-get-at-3'), 0)
    for (const size of [
      { width: 480, height: 360 },
      { width: 390, height: 844 },
    ]) {
      await page.setViewportSize(size)
      const availableSpace = () =>
        sentence.evaluate((text) => {
          const container = text.parentElement as Element
          return container.getBoundingClientRect().bottom - text.getBoundingClientRect().bottom
        })
      await expect.poll(availableSpace).toBeGreaterThan(0)
    }
  })

  for (const attribute of ['src', 'data-src']) {
    test(`receives the key presses of a reveal.js talk while its slide is shown, with ${attribute}`, async ({
      page,
    }) => {
      const code = (await copyEmbedCode(page, LAST_STEP - 1)).replace(' src=', ` ${attribute}=`)
      const [, lines] = /```js\n(.*?)```/s.exec(readFileSync('docs/embed.md', 'utf8')) ?? []
      await page.route('**/dist/reveal.*', (route) =>
        route.fulfill({ path: `node_modules/reveal.js${new URL(route.request().url()).pathname}` }),
      )
      await openHostPage(
        page,
        `<link rel="stylesheet" href="/dist/reveal.css">
      <div class="reveal"><div class="slides">
        <section>before</section><section>${code}</section><section>after</section><section>last</section>
      </div></div>
      <script src="/dist/reveal.js"></script>
      <script>Reveal.initialize({ hash: true })
      ${lines}</script>`,
      )
      const frame = page.frameLocator('iframe')
      const slide = page.locator('section.present')
      await expect(slide).toHaveText('before')
      await page.keyboard.press('ArrowRight')
      await expectStep(frame, LAST_STEP - 1)
      await expect(page.locator('iframe')).toBeFocused()
      // A reloaded talk starts at the slide in its URL, which reveal.js updates with a delay of one second.
      await expect(page).toHaveURL(/#\/1$/)
      await page.reload()
      await expectStep(frame, LAST_STEP - 1)
      await expect(page.locator('iframe')).toBeFocused()
      await page.keyboard.press('ArrowRight')
      await expectStep(frame, LAST_STEP)
      await page.keyboard.press('ArrowRight')
      await expect(slide).toHaveText('after')
      await page.keyboard.press('ArrowRight')
      await expect(slide).toHaveText('last')

      await page.keyboard.press('ArrowLeft')
      await page.keyboard.press('ArrowLeft')
      await expect(page.locator('iframe')).toBeFocused()
      // reveal.js loads an iframe with `data-src` again, so its run is back at the first step of the embed code.
      const step = attribute === 'src' ? LAST_STEP : LAST_STEP - 1
      await expectStep(frame, step)
      await page.keyboard.press('ArrowLeft')
      await expectStep(frame, step - 1)
      await page.keyboard.press('Home')
      await expectStep(frame, 0)
      await page.keyboard.press('ArrowLeft')
      await expect(slide).toHaveText('before')
    })
  }
})
