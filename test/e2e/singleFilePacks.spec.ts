import { readFileSync, writeFileSync } from 'node:fs'
import { resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import { gzipSync } from 'node:zlib'
import { test } from '@playwright/test'
import { type LoaderGlobals, PACK_SEPARATOR, unpack } from '../../src/app/standalone/packedChunks.ts'
import { startFailure } from './locators/exporting.ts'
import { expect, waitUntilReady } from './support/fixtures.ts'

const FILE = resolve('dist/clusterscope.html')
const readPacks = (html: string): string[] => /id="app"[^>]*>([^<]+)/.exec(html)[1].split(PACK_SEPARATOR)

test('the single file is ASCII, and unpacks less than a sixth of the app for a lesson', async ({ page }) => {
  const html = readFileSync(FILE, 'utf8')
  expect(html.search(/\P{ASCII}/u)).toBe(-1)
  await page.goto(`${pathToFileURL(FILE).href}#/chord/chord-join-50`)
  await waitUntilReady(page)
  const unpacked = await page.evaluate(() => Object.values((window as LoaderGlobals).packedChunks).join().length)
  expect(unpacked).toBeLessThan(readPacks(html).map(unpack).join().length / 6)
})

test('the single file does not run a changed pack, and says that it cannot start', async ({ page }, testInfo) => {
  const html = readFileSync(FILE, 'utf8')
  const pack = readPacks(html).find((packed) => unpack(packed).includes('index.html has no element #root'))
  const changed = gzipSync(`window.hasRun = true;${unpack(pack)}`).toString('base64')
  writeFileSync(testInfo.outputPath('changed.html'), html.replace(pack, changed))
  await page.goto(pathToFileURL(testInfo.outputPath('changed.html')).href)
  await expect(startFailure(page)).toBeVisible()
  expect(await page.evaluate('window.hasRun')).toBeUndefined()
})
