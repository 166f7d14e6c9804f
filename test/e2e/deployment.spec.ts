import { once } from 'node:events'
import { cpSync, mkdtempSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Frame, Page } from '@playwright/test'
import { createUncachedSiteHandler } from '../../scripts/serveBuiltSite.ts'
import { builtWebAppFolder } from '../../src/cli/installation.ts'
import { createStaticFileHandler } from '../../src/cli/server/staticFiles.ts'
import { offline, updates } from './locators/updates.ts'
import { test as base, expect, open, waitUntilReady } from './support/fixtures.ts'
import { lastStep, pressTo } from './support/stepping.ts'

const NEXT_VERSION_MARK = '\n\t \t \t\n'

/** The text files that have the same name in every version, except those that the service worker does not cache. */
const listUnhashedFiles = (): string[] =>
  readdirSync(builtWebAppFolder, { recursive: true, encoding: 'utf8' }).filter(
    (file) =>
      /\.(html|js|css|json|txt|svg)$/.test(file) &&
      !/^(\.|assets\/|python\/runtime\/|sw\.js|still-pictures|site-files)|\.schema\.json$/.test(file),
  )

/** Returns the files that a tab or an iframe gets in the newer version. */
const findFilesOfNextVersion = (client: Page | Frame, files: readonly string[]): Promise<string[]> =>
  client.evaluate(
    async ([files, mark]) => {
      const texts = await Promise.all(files.map(async (file) => (await fetch(file)).text()))
      return files.filter((_, i) => texts[i]?.endsWith(mark))
    },
    [files, NEXT_VERSION_MARK] as const,
  )

/**
 * Writes a newer version of the site. Every script and style has a new name, every other text file ends with a mark,
 * and one scenario has a new title.
 */
function writeNextVersion(folder: string) {
  cpSync(builtWebAppFolder, folder, { recursive: true })
  const assets = readdirSync(join(folder, 'assets'))
  const renamed = (name: string) => `next-${name}`
  const anyAsset = new RegExp(assets.map((name) => name.replaceAll('.', '\\.')).join('|'), 'g')
  const rewrite = (file: string, change: (text: string) => string) =>
    writeFileSync(join(folder, file), change(readFileSync(join(folder, file), 'utf8')))
  const scripts = assets.filter((name) => /\.(js|css)$/.test(name)).map((name) => `assets/${name}`)
  for (const file of ['index.html', 'sw.js', ...scripts]) rewrite(file, (text) => text.replace(anyAsset, renamed))
  for (const name of assets) renameSync(join(folder, 'assets', name), join(folder, 'assets', renamed(name)))
  rewrite('sw.js', (text) => text.replaceAll('"revision":"', '"revision":"next'))
  rewrite('scenarios/raft-request.json', (text) => JSON.stringify({ ...JSON.parse(text), title: 'NEXT' }))
  for (const file of listUnhashedFiles()) rewrite(file, (text) => text + NEXT_VERSION_MARK)
}

const test = base.extend<{ site: { url: string; deploy(createHandler?: typeof createStaticFileHandler): void } }>({
  site: async ({ playwright: _playwright }, provide) => {
    const folder = mkdtempSync(join(tmpdir(), 'clusterscope-next-'))
    writeNextVersion(folder)
    let answer = createStaticFileHandler(builtWebAppFolder)
    const server = createServer((request, response) => answer(request, response))
    await once(server.listen(0, '127.0.0.1'), 'listening')
    const deploy = (createHandler = createStaticFileHandler) => {
      answer = createHandler(folder)
    }
    await provide({ url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/`, deploy })
    server.close()
    server.closeAllConnections()
    rmSync(folder, { recursive: true })
  },
  baseURL: ({ site }, provide) => provide(site.url),
})

test.use({ serviceWorkers: 'allow', fresh: true })

const nextVersionScript = (page: Page | Frame) => page.locator('script[type="module"][src*="assets/next-"]')

test('a tab keeps its version of every file after another tab accepts an update, and can then reload', async ({
  page,
  context,
  site,
}) => {
  await open(page, '#/chord/chord-join-50')
  await page.waitForFunction(() => navigator.serviceWorker.controller !== null, undefined, { polling: 100 })
  const other = await context.newPage()
  await open(other, '#/chord/chord-join-50')

  site.deploy()
  await other.evaluate(async () => void (await (await navigator.serviceWorker.ready).update()))
  await updates.reload(other).click()
  await expect(nextVersionScript(other)).toBeAttached()

  await page.bringToFront()
  await open(page, '#/raft/raft-request')
  await pressTo(page, 'End', await lastStep(page))
  await expect(nextVersionScript(page)).toHaveCount(0)
  await expect(page).not.toHaveTitle(/NEXT/)
  const files = listUnhashedFiles()
  expect(await findFilesOfNextVersion(page, files)).toEqual([])
  expect(await findFilesOfNextVersion(other, files)).toEqual(files)

  // The lecture editor and the lecture export run the app in an iframe. Its version is that of the focused tab, and
  // Playwright gives every tab the focus.
  await other.close()
  await page.evaluate(async () => {
    const iframe = Object.assign(document.createElement('iframe'), { name: 'preview', src: './?preview#/' })
    await new Promise((resolve) => document.body.appendChild(iframe).addEventListener('load', resolve))
  })
  const preview = page.frame('preview') as Frame
  await expect(nextVersionScript(preview)).toHaveCount(0)
  expect(await findFilesOfNextVersion(preview, ['lectures/lecture-1.json'])).toEqual([])
  await page.evaluate(() => document.querySelector('iframe[name=preview]')?.remove())

  await updates.reload(page).click()
  await expect(nextVersionScript(page)).toBeAttached()
  await waitUntilReady(page)
  await expect(page).toHaveTitle(/NEXT/)

  await test.step('`npm run app` shows its own build, although the browser has cached another one', async () => {
    site.deploy(() => createUncachedSiteHandler(builtWebAppFolder))
    await page.reload()
    await waitUntilReady(page)
    await expect(nextVersionScript(page)).toHaveCount(0)
    await expect(page).not.toHaveTitle(/NEXT/)
    await expect(updates.reload(page)).toHaveCount(0)
  })
})

test('on a metered connection, the service worker replaces that of version 1.0, and the opened lesson works offline', async ({
  page,
  context,
  site,
}) => {
  const releasedWorker = readFileSync(new URL('../released/65b39738-cache-opened-files.js', import.meta.url))
  site.deploy(() => (request, response) => {
    if (request.url === '/cache-opened-files.js')
      response.writeHead(200, { 'Content-Type': 'text/javascript' }).end(releasedWorker)
    else response.writeHead(200, { 'Content-Type': 'text/html' }).end()
  })
  await page.goto('./')
  await page.evaluate(async () => void (await navigator.serviceWorker.register('cache-opened-files.js')))
  await page.waitForFunction(() => navigator.serviceWorker.controller !== null, undefined, { polling: 100 })
  await page.goto('about:blank')

  site.deploy()
  await page.addInitScript(() => Object.defineProperty(navigator, 'connection', { value: { saveData: true } }))
  await open(page, '#/chord/chord-join-50')
  await page.keyboard.press('?')
  await expect(offline.status(page, 'metered')).toBeVisible()
  await page.waitForFunction(() => navigator.serviceWorker.controller.scriptURL.endsWith('/sw.js?opened-files'))
  expect(await page.evaluate(() => caches.keys())).toEqual([`opened-files-${site.url}`])

  await context.setOffline(true)
  await page.reload()
  await waitUntilReady(page)
  await pressTo(page, 'ArrowRight', 1)
})
