// Takes a screenshot of every key step of one build.
import { createHash } from 'node:crypto'
import { once } from 'node:events'
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import type { Browser, Page } from '@playwright/test'
import { createStaticFileHandler } from '../../src/cli/server/staticFiles.ts'
import { enterPresenterMode, openAsUser, waitUntilReady } from '../e2e/support/fixtures.ts'
import { newReturningVisitorContext } from '../e2e/support/reusedPage.ts'
import { lastStep } from '../e2e/support/stepping.ts'
import type { Subject } from './subjects.ts'

const VIEWPORTS = {
  desktop: { width: 1366, height: 768 },
  phone: { width: 390, height: 844 },
  presenter: { width: 1366, height: 768 },
}

type Size = keyof typeof VIEWPORTS

export const SIZES = Object.keys(VIEWPORTS) as Size[]

/** The list of cached files in sw.js names every file's hash, so it identifies the build. */
const identifyBuild = (site: string) =>
  createHash('sha256')
    .update(readFileSync(join(site, 'sw.js')))
    .digest('hex')
    .slice(0, 12)

async function waitUntilSettled(page: Page): Promise<void> {
  await page.waitForFunction(() => !document.querySelector('main[inert], main[data-recording=true], [aria-busy=true]'))
  await waitUntilReady(page)
}

async function captureSubject(
  page: Page,
  { paths, isLesson, hasPanel }: Subject,
  size: Size,
  folder: string,
): Promise<void> {
  const capture = async (name: string | number) => {
    await waitUntilSettled(page)
    await page.screenshot({ path: join(folder, `${name}.png`), animations: 'disabled' })
  }
  for (const [i, path] of paths.entries()) {
    // Only a reload guarantees that no state of the previous screen remains.
    await page.goto('about:blank')
    await openAsUser(page, `#${path}`)
    const isPresenting = (await page.locator('[data-mode="presenter"]').count()) > 0
    if (size === 'presenter' && !isPresenting) await enterPresenterMode(page)
    // The panel loads on demand, after the figure is ready.
    if (hasPanel?.[i]) await page.locator('[data-activity]').waitFor({ state: 'attached' })
    if (!isLesson) await capture(i + 1)
  }
  if (!isLesson) return
  const last = await lastStep(page)
  await page.keyboard.press('Home')
  for (let previous = -1; previous !== last; await page.keyboard.press('ArrowRight')) {
    await waitUntilSettled(page)
    const step = Number(await page.locator('main').getAttribute('data-step'))
    if (step === previous) return
    await capture(`step-${step}`)
    previous = step
  }
}

/**
 * Returns the folder with the screenshots, as `SIZE/SUBJECT/SCREEN.png`. Earlier screenshots of the same build are kept,
 * so the older build is captured only once.
 */
export async function captureBuild(
  browser: Browser,
  site: string,
  subjects: Subject[],
  cache: string,
): Promise<string> {
  const root = join(cache, identifyBuild(site))
  const answer = createStaticFileHandler(site)
  const server = createServer((request, response) => answer(request, response)).listen(0, '127.0.0.1')
  await once(server, 'listening')
  const baseURL = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`
  const captureSize = async (size: Size) => {
    const options = { baseURL, viewport: VIEWPORTS[size], reducedMotion: 'reduce', serviceWorkers: 'block' } as const
    for (const subject of subjects) {
      const folder = join(root, size, subject.name)
      if (existsSync(folder)) continue
      const unfinished = `${folder}.unfinished`
      rmSync(unfinished, { recursive: true, force: true })
      mkdirSync(unfinished, { recursive: true })
      const context = await newReturningVisitorContext(browser, options)
      await captureSubject(await context.newPage(), subject, size, unfinished)
      await context.close()
      renameSync(unfinished, folder)
      console.log(`${site}: ${size}/${subject.name}`)
    }
  }
  try {
    await Promise.all(SIZES.map(captureSize))
  } finally {
    server.close()
  }
  return root
}
