import type { Page } from '@playwright/test'
import { build } from '../e2e/locators/build.ts'
import { common } from '../e2e/locators/common.ts'
import type { NoteFigure } from './measure.ts'
import { createMainThreadClock, PHONE_CPU_SLOWDOWN, withBuiltPage } from './page.ts'

const TARGET_FRAME_RATE = 50
/** The time for which a settled page is observed. */
const IDLE_ms = 3000

/** Each system with the node to crash, and the position of the slider "Time" (0 to 200) at which it crashes. */
const SYSTEMS = [
  ['chord/chord-build', 21, 200],
  ['quorum/quorum-build', 'N1', 10],
  ['mesos/mesos-build', 'S1', 200],
  ['mapreduce/mapreduce-build', 'w1', 40],
  ['mapreduce/mapreduce-hdfs-build', 'w1', 200],
] as const

async function measureBuilder(page: Page, url: string, node: string | number, position: number) {
  await page.goto(url)
  await page.locator('main[data-ready="true"][data-recording="false"]').waitFor()
  await build.time(page).fill(String(position))
  await build.clickNode(page, node)
  const devTools = await page.context().newCDPSession(page)
  await devTools.send('Emulation.setCPUThrottlingRate', { rate: PHONE_CPU_SLOWDOWN })
  await common.crashButton(page).first().click()
  await page.locator('main[data-recording="false"]').waitFor()
  if (await build.clock(page, 'paused').isVisible()) await common.play(page).click()
  const { frames, running_ms } = await page.evaluate(countFramesUntilSettled)
  await devTools.send('Emulation.setCPUThrottlingRate', { rate: 1 })
  // The URL is written and transitions end shortly after the last step.
  await page.waitForTimeout(IDLE_ms)
  const mainThreadCpu_ms = await createMainThreadClock(page)
  const before_ms = await mainThreadCpu_ms()
  await page.waitForTimeout(IDLE_ms)
  return {
    framesPerSecond: (1000 * frames) / running_ms,
    running_ms,
    idleCpu_ms: (await mainThreadCpu_ms()) - before_ms,
  }
}

/** Targets: 50 frames per second while the clock runs, and no CPU time once the system has settled. */
export function benchmarkBuilders(note: NoteFigure): Promise<void> {
  console.log(`\nBuild your own: the clock after a crash, with the CPU slowed ${PHONE_CPU_SLOWDOWN} times`)
  return withBuiltPage(async (browser, url) => {
    for (const [route, node, position] of SYSTEMS) {
      const page = await browser.newPage({ viewport: { width: 1366, height: 768 }, serviceWorkers: 'block' })
      const figures = await measureBuilder(page, `${url}#/${route}`, node, position)
      const row = [
        route.padEnd(32),
        `${figures.framesPerSecond.toFixed(0)} frames per second (target: ${TARGET_FRAME_RATE})`,
        `for ${(figures.running_ms / 1000).toFixed(1)} s;`,
        `settled: ${figures.idleCpu_ms.toFixed(0)} ms of CPU in ${IDLE_ms / 1000} s (target: 0)`,
      ]
      note({ part: 'builders', route, ...figures }, row.join(' '))
      await page.close()
    }
  })
}

/** Runs in the browser. */
async function countFramesUntilSettled() {
  const clock = document.querySelector<HTMLElement>('[data-clock]')
  const start_ms = performance.now()
  let frames = 0
  for (; clock?.dataset.clock !== 'settled'; frames++) await new Promise(requestAnimationFrame)
  return { frames, running_ms: performance.now() - start_ms }
}
