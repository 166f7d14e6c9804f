import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { type Browser, chromium, type Page } from '@playwright/test'
import { findChromium } from '../../scripts/ensure-chromium.mjs'
import { builtWebAppFolder } from '../../src/cli/installation.ts'
import { createStaticFileHandler } from '../../src/cli/server/staticFiles.ts'
import { simulate } from '../../src/engine/run/simulation.ts'
import { getLoadedProtocol, loadAllProtocols } from '../../src/narration/registry.ts'
import { read } from '../support/scenarios.ts'
import { median } from './measure.ts'

/** A lab's scenario in three sizes: a lecture example, a student's experiment, and close to the page's limit. */
type SizedScenario = readonly [lab: string, unit: string, sizes: readonly number[], document: (size: number) => object]

const LABS: readonly SizedScenario[] = [
  [
    'chord',
    'nodes',
    [64, 1024, 4096],
    (count) => ({
      config: { bits: 20, nodes: { count, placement: 'hash' }, routing: 'finger' },
      actions: [{ do: 'maintain', rounds: 1 }],
    }),
  ],
  [
    'quorum',
    'puts and gets',
    [100, 500, 2000],
    (count) => ({
      config: { nodes: ['N1', 'N2', 'N3', 'N4', 'N5'], n: 3, w: 2, r: 2 },
      actions: Array.from({ length: count }, (_, i) => {
        const asked = { client: `c${i % 5}`, key: `K${i % 20}` }
        return i % 2 === 0 ? { do: 'put', ...asked, value: `v${i}` } : { do: 'get', ...asked }
      }),
    }),
  ],
  [
    'mesos',
    'agents',
    [10, 100, 500],
    (count) => ({
      config: {
        agents: { count, cpus: 8, mem_gb: 16 },
        frameworks: ['Hadoop', 'Spark', 'MPI', 'Storm'].map((name) => ({
          name,
          tasks: [{ name: 'task', cpus: 1, mem_gb: 1, duration_s: 10, count }],
        })),
      },
      actions: [],
    }),
  ],
  [
    'mapreduce',
    'kB of text',
    [10, 300, 3000],
    (kB) => ({
      config: {
        input: { text: 'a rose is a rose is a rose by any other name\n'.repeat((1000 * kB) / 45) },
        workers: 6,
        reducers: 3,
        block_bytes: 125 * kB,
      },
      actions: [{ do: 'submit' }],
    }),
  ],
]

/** The measurements for one lab at one size. */
export interface PageFigures {
  readonly lab: string
  readonly size: number
  readonly unit: string
  readonly steps: number
  /** The time from dropping the file until the last step is recorded. */
  readonly record_ms: number
  /** The time of the same run in Node.js, without recording. */
  readonly run_ms: number
  /** The time from a key press until the next step is painted, in frames of an idle page. */
  readonly keyToPicture: number
  /** The CPU time of the page's main thread for one key press. Unlike `keyToPicture`, it ignores other programs. */
  readonly keyPress_ms: number
  /** The frame rate during playback, as a fraction of an idle page's frame rate. */
  readonly framesPlaying: number
}

export const PHONE_CPU_SLOWDOWN = 4

/** Serves a built site for the duration of `visit`. */
export async function withServedSite(folder: string, visit: (url: string) => Promise<void>): Promise<void> {
  if (!existsSync(join(folder, 'index.html')))
    throw new Error(`${folder} is not a built site. Run npm run build first.`)
  const handleRequest = createStaticFileHandler(folder)
  const server = createServer(handleRequest).listen(0, '127.0.0.1')
  await once(server, 'listening')
  await visit(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`).finally(() => server.close())
}

/** Serves the built page and starts Chromium for the duration of `measure`. */
export function withBuiltPage(measure: (browser: Browser, url: string) => Promise<void>): Promise<void> {
  return withServedSite(builtWebAppFolder, async (url) => {
    const browser = await chromium.launch({
      executablePath: findChromium(),
      args: ['--no-sandbox', '--disable-gpu', '--disable-background-networking'],
    })
    try {
      await measure(browser, url)
    } finally {
      await browser.close()
    }
  })
}

/** Measures the built page in Chromium, with each lab in three sizes. */
export async function measurePage(report: (figures: PageFigures) => void): Promise<void> {
  await loadAllProtocols()
  await withBuiltPage(async (browser, url) => {
    for (const [lab, unit, sizes, document] of LABS) {
      for (const size of sizes) {
        const text = JSON.stringify({ schema: 'clusterscope/1', lab, title: 'bench', ...document(size) })
        const page = await browser.newPage({
          viewport: { width: 1440, height: 900 },
          serviceWorkers: 'block',
        })
        report({ lab, size, unit, ...(await measureScenario(page, url, text)) })
        await page.close()
      }
    }
  })
}

async function measureScenario(
  page: Page,
  url: string,
  text: string,
): Promise<Omit<PageFigures, 'lab' | 'size' | 'unit'>> {
  await page.goto(`${url}#/chord/chord-new`)
  await page.locator('main[data-ready="true"][data-recording="false"]').waitFor()
  const idle = await measureFrameRate(page)
  const scenario = read(JSON.parse(text))
  const begun = performance.now()
  const { steps } = simulate(getLoadedProtocol(scenario.lab), scenario, { violations: false })
  const run_ms = performance.now() - begun
  const record_ms = await page.evaluate(dropAndRecord, text)
  await page.locator('main[data-ready="true"]').focus()
  // Turn off animations, so that their intended duration is not measured.
  await page.emulateMedia({ reducedMotion: 'reduce' })
  const waits: number[] = []
  const cpuTimes: number[] = []
  const mainThreadCpu_ms = await createMainThreadClock(page)
  for (let i = 0; i < 15; i++) {
    const before = await mainThreadCpu_ms()
    waits.push(await page.evaluate(pressAndPaint))
    cpuTimes.push((await mainThreadCpu_ms()) - before)
  }
  await page.emulateMedia({ reducedMotion: 'no-preference' })
  await page.keyboard.press(' ')
  const playing = await measureFrameRate(page)
  return {
    steps,
    run_ms,
    record_ms,
    keyToPicture: median(waits) / (1000 / idle),
    keyPress_ms: median(cpuTimes),
    framesPlaying: playing / idle,
  }
}

/** Returns a function that reads how much CPU time the page's main thread has used, in milliseconds. */
export async function createMainThreadClock(page: Page): Promise<() => Promise<number>> {
  const devTools = await page.context().newCDPSession(page)
  await devTools.send('Performance.enable', { timeDomain: 'threadTicks' })
  return async () => {
    const { metrics } = await devTools.send('Performance.getMetrics')
    return 1000 * (metrics.find(({ name }) => name === 'TaskDuration')?.value ?? Number.NaN)
  }
}

/** Returns the frames per second, averaged over two seconds. */
export function measureFrameRate(page: Page): Promise<number> {
  return page.evaluate(
    () =>
      new Promise<number>((resolve) => {
        const start = performance.now()
        let frames = 0
        const count = (now: number) => {
          if (now - start > 2000) resolve((1000 * frames) / (now - start))
          else {
            frames++
            requestAnimationFrame(count)
          }
        }
        requestAnimationFrame(count)
      }),
  )
}

// The functions below run in the browser.

/** Drops a scenario file on the page. Resolves with the time until the whole run is recorded. */
export function dropAndRecord(text: string): Promise<number> {
  const start = performance.now()
  const data = new DataTransfer()
  data.items.add(new File([text], 'bench.json', { type: 'application/json' }))
  document.body.dispatchEvent(new DragEvent('drop', { dataTransfer: data, bubbles: true, cancelable: true }))
  return new Promise((resolve) => {
    const look = () => {
      const main = document.querySelector('main[data-ready="true"]')
      const isDone = main?.getAttribute('data-recording') === 'false' && main.textContent?.includes('bench') === true
      if (isDone) resolve(performance.now() - start)
      else setTimeout(look, 5)
    }
    look()
  })
}

/**
 * Presses Shift and the right arrow key. Resolves with the time until the next step is painted. Without Shift, the key
 * would go to the next key step, and a few presses would reach the end of the run.
 */
async function pressAndPaint(): Promise<number> {
  const frame = () => new Promise<number>((painted) => requestAnimationFrame(painted))
  await frame()
  const step = () => document.querySelector('main')?.getAttribute('data-step')
  const before = step()
  const start = performance.now()
  document.activeElement?.dispatchEvent(
    new KeyboardEvent('keydown', {
      key: 'ArrowRight',
      code: 'ArrowRight',
      shiftKey: true,
      bubbles: true,
      cancelable: true,
    }),
  )
  while (step() === before) await frame()
  // The next frame begins only after this frame has been painted.
  await frame()
  return performance.now() - start
}
