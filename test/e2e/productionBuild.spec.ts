import { gzipSync } from 'node:zlib'
import type { Response } from '@playwright/test'
import { common } from './locators/common.ts'
import { delayRequests, expect, test } from './support/fixtures.ts'

test('the built page has a Content Security Policy that forbids eval, and has no inline scripts or styles', async ({
  page,
  request,
}) => {
  await page.goto('./')
  const policy = await page.locator('meta[http-equiv="Content-Security-Policy"]').getAttribute('content')
  expect(policy).toContain("default-src 'none'")
  // User-defined functions run in an interpreter that is compiled to WebAssembly.
  expect(policy?.replace("'wasm-unsafe-eval'", '')).not.toContain('unsafe')
  const html = await (await request.get('./')).text()
  expect(html).not.toMatch(/<script(?![^>]*\ssrc=)|<style|\sstyle=|\son[a-z]+=/)
})

test('the Content Security Policy blocks an inline script and an inline style', async ({ browser, baseURL }) => {
  // Use a page without the console watcher, because the blocked elements log console errors.
  const page = await browser.newPage({ baseURL })
  await page.goto('./')
  const refused = await page.evaluate(
    () =>
      new Promise<string[]>((resolve) => {
        const directives: string[] = []
        document.addEventListener('securitypolicyviolation', (event) => {
          if (directives.push(event.effectiveDirective) === 2) resolve(directives)
        })
        for (const tag of ['script', 'style']) {
          const element = document.createElement(tag)
          element.textContent = tag === 'script' ? 'window.ran = true' : 'body { opacity: 0 }'
          document.head.append(element)
        }
      }),
  )
  expect(refused.sort()).toEqual(['script-src-elem', 'style-src-elem'])
  await page.close()
})

test('the theme is set before the app starts', async ({ page }) => {
  await page.route('**/assets/*.js', (route) => route.fulfill({ contentType: 'text/javascript', body: '' }))
  await page.emulateMedia({ colorScheme: 'dark' })
  await page.goto('./', { waitUntil: 'commit' })
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark')
})

test('the single file has at most 15 MB', async ({ request }) => {
  const response = await request.get('./clusterscope.html')
  await expect(response).toBeOK()
  expect((await response.body()).length).toBeLessThanOrEqual(15_000_000)
})

test('the license file lists every Workbox module in the service worker', async ({ request }) => {
  const read = async (file: string) => (await request.get(`./${file}`)).text()
  const parts = (await read('sw.js')).match(/(?<=workbox:)[\w-]+(?=:\d)/g) ?? []
  expect(parts).toContain('precaching')
  const licenses = await read('licenses.txt')
  for (const part of parts) expect(licenses).toContain(`## workbox-${part} - `)
})

test.describe('on a first visit', () => {
  test.use({ fresh: true })

  // One misplaced module can make a page load a whole chunk, such as another lab or the PDF library.
  for (const [route, limit_kB] of [
    ['#/', 285],
    ['#/quorum/quorum-put-k14', 560],
  ] as const) {
    test(`${route} loads at most ${limit_kB} kB of gzipped JavaScript in all`, async ({ page }) => {
      const responses: Response[] = []
      page.on('response', (response) => void (response.url().endsWith('.js') && responses.push(response)))
      await page.goto(`./${route}`)
      await page.locator('main[data-ready="true"]').waitFor()
      // Read the bodies only now. Reading a later response would fail when the page closes.
      const scripts = await Promise.all(responses.map((response) => response.body()))
      const bytes = scripts.reduce((sum, script) => sum + gzipSync(script).length, 0)
      expect(bytes / 1000).toBeLessThan(limit_kB)
    })
  }

  test('a lesson’s files are requested before the app starts, and its first figure shows meanwhile', async ({
    page,
  }) => {
    const requested = new Set<string>()
    page.on('request', (request) => requested.add(request.url().replace(/.*\/|#.*/g, '')))
    const release = await delayRequests(page, /\/index-[\w-]+\.js$/)
    await page.goto('./#/chord/chord-join-50', { waitUntil: 'commit' })
    await expect(page.locator('#still-picture [data-node="58"]')).toBeVisible()
    const early = [...requested]
    expect(early.filter((file) => file.endsWith('.woff2'))).toEqual([])
    // If the lesson needed any other script, style sheet or scenario, it would never appear.
    await page.route(/\.(js|css|json)$/, (route) => {
      if (early.some((file) => route.request().url().endsWith(`/${file}`))) return route.fallback()
    })
    release()
    await expect(common.figure(page).locator('[data-node="58"]').first()).toBeVisible()
    await expect(page.locator('#still-picture')).toHaveCount(0)
    await expect(page.locator('body')).toHaveCSS('font-family', /^Inter/)
  })

  test('a menu that is clicked before its code has loaded opens afterward', async ({ page }) => {
    const release = await delayRequests(page, /\/menus-[\w-]+\.js$/)
    await page.goto('./')
    await common.topicsMenu(page).click()
    release()
    await expect(page.getByRole('menu')).toBeFocused()
    await page.keyboard.press('Escape')
    await expect(common.topicsMenu(page)).toBeFocused()
  })

  test('the button of a menu keeps the focus when the code of the menu arrives', async ({ page }) => {
    const release = await delayRequests(page, /\/menus-[\w-]+\.js$/)
    await page.goto('./')
    await common.topicsMenu(page).focus()
    release()
    await expect(common.topicsMenu(page)).toHaveAttribute('data-state', 'closed')
    await expect(common.topicsMenu(page)).toBeFocused()
  })
})
