import { readFile } from 'node:fs/promises'
import type { Locator, Page } from '@playwright/test'
import { formatExperimentCsv } from '../../src/experiments/csv.ts'
import { loadExperiment } from '../../src/experiments/registry.ts'
import { parseExperimentUrlState } from '../../src/labs/experiments/model/urlState.ts'
import { runExperiment } from '../support/experiments.ts'
import { common } from './locators/common.ts'
import { experiments as ui } from './locators/experiments.ts'
import { topicPage } from './locators/topics.ts'
import { enterPresenterMode, expect, open, test, waitUntilReady } from './support/fixtures.ts'
import { openFromTopicPage } from './support/header.ts'

const route = '#/chord/experiments/path-length'
const SMALL_VALUES = { nodes: 64, lookups: 500, bits: 32, seed: 3 }
const small = `${route}/nodes=64&lookups=500&bits=32&seed=3`
/** This run takes much longer than the test needs to cancel it. */
const endless = `${route}/nodes=100000&lookups=1000000&bits=32&seed=1`

const expectWork = (page: Page, state: string, timeout?: number) =>
  expect(ui.work(page)).toHaveAttribute('data-work', state, { timeout })
const figureOf = async (page: Page, name: string) => Number((await ui.figure(page, name).innerText()).replace(',', ''))

async function openExperiment(page: Page, url: string) {
  await open(page, url)
  await expect(ui.form(page)).toBeVisible()
}

async function runToEnd(page: Page) {
  await ui.run(page).click()
  await expectWork(page, 'done')
}

/** Starts counting animation frames, and returns a function that reads the count. */
async function countFrames(page: Page): Promise<() => Promise<number>> {
  await page.evaluate(() => {
    const count = () => {
      document.body.dataset.frames = String(Number(document.body.dataset.frames ?? 0) + 1)
      requestAnimationFrame(count)
    }
    count()
  })
  return () => page.evaluate(() => Number(document.body.dataset.frames))
}

async function download(page: Page, button: Locator) {
  const [file] = await Promise.all([page.waitForEvent('download'), button.click()])
  return { name: file.suggestedFilename(), text: await readFile(await file.path(), 'utf8') }
}

test('a small experiment runs in a worker and produces numbers, a chart and downloads', async ({ page }) => {
  await page.emulateMedia({ colorScheme: 'dark' })
  await openExperiment(page, small)
  await runToEnd(page)
  await expect(ui.figure(page, 'theory')).toHaveText('3')
  // Stoica et al. 2003 measured 2.8 for 64 nodes.
  expect(Math.abs((await figureOf(page, 'mean')) - 2.8)).toBeLessThan(0.3)
  await expect(ui.charts(page).first()).toBeVisible()

  await test.step('the CSV file contains every data point and the parameter values', async () => {
    const { name, text } = await download(page, ui.downloadCsv(page))
    const result = await runExperiment('chord/path-length', SMALL_VALUES)
    expect(name).toBe('chord-path-length-1.csv')
    expect(text).toBe(formatExperimentCsv(result))
    expect(result.series[0].points.reduce((sum, [, share]) => sum + share, 0)).toBeCloseTo(1, 9)
    expect(text).toContain(',reference,')
  })

  await test.step('the SVG file is well-formed and self-contained', async () => {
    const { name, text } = await download(page, ui.downloadSvg(page).first())
    expect(name).toMatch(/^chord-path-length-1(-1)?\.svg$/)
    expect(text).not.toMatch(/var\(|class=|style=|href=/)
    const root = await page.evaluate((source) => {
      const parsed = new DOMParser().parseFromString(source, 'image/svg+xml')
      return { name: parsed.documentElement.nodeName, errors: parsed.querySelectorAll('parsererror').length }
    }, text)
    expect(root).toEqual({ name: 'svg', errors: 0 })
    // The file uses the light theme, regardless of the page's theme.
    expect(text).toContain('fill="#fff"')
  })
})

test('the topic page opens the experiments of a lab, and Back returns to the run', async ({ page }) => {
  const [first, churn] = await Promise.all(['chord/path-length', 'chord/churn'].map(loadExperiment))
  await open(page, '#/chord/chord-join-50')
  await openFromTopicPage(page, '/chord/experiments')
  await expect(page.getByRole('heading', { level: 1, name: first.title })).toBeVisible()
  await page.getByRole('button', { name: churn.title }).click()
  await expect(ui.field(page, 'stabilizeMin_s')).toHaveValue('15')
  await page.goBack()
  await expect(topicPage.page(page, 'chord')).toBeVisible()
  await page.goBack()
  await expect(common.narration(page)).toBeVisible()
})

test('presenter mode pages through the charts with the arrow keys, and can run another value', async ({ page }) => {
  const { charts } = await loadExperiment('quorum/subsets')
  await openExperiment(page, '#/quorum/experiments/subsets')
  await expectWork(page, 'done')
  await expect(ui.charts(page)).toHaveCount(2)
  await enterPresenterMode(page)
  await expect(ui.charts(page)).toHaveCount(1)
  const expectChart = async (index: number) => {
    await expect(ui.chartPager(page)).toContainText(charts[index].title)
    await expect(ui.chartPager(page)).toHaveText(new RegExp(`${index + 1}\\D+2$`))
  }
  await expectChart(0)
  await page.keyboard.press('ArrowRight')
  await expectChart(1)
  await page.keyboard.press('ArrowLeft')
  await expectChart(0)
  await ui.field(page, 'r').fill('2')
  await ui.run(page).click()
  await expect(ui.result(page)).toHaveAttribute('data-entry', '2')
})

test('the words of a built-in text are counted with and without a combiner', async ({ page }) => {
  await openExperiment(page, '#/mapreduce/experiments/combiner')
  await ui.field(page, 'file').selectOption('texts/sonnets.txt')
  await runToEnd(page)
  expect(await figureOf(page, 'bytesWith')).toBeLessThan(await figureOf(page, 'bytesWithout'))
})

test('a link with invalid values shows an error and is corrected, and a reload keeps the values without starting a run', async ({
  page,
}) => {
  const query = 'nodes=-5&seed=4&shape=round'
  const { error } = parseExperimentUrlState(`path-length/${query}`, [await loadExperiment('chord/path-length')])
  expect(error.lines).toHaveLength(2)
  await openExperiment(page, `${route}/${query}`)
  const notice = page.getByRole('alert').or(page.locator('[data-kind="error"]')).first()
  for (const line of error.lines) await expect(notice).toContainText(line)
  await expect(page).toHaveURL(/nodes=1024&lookups=20000&bits=32&seed=4$/)

  await ui.field(page, 'nodes').fill('128')
  await ui.increaseSeed(page).click()
  await expect(page).toHaveURL(/path-length\/nodes=128&lookups=20000&bits=32&seed=5$/)
  await page.reload()
  await waitUntilReady(page)
  await expect(ui.field(page, 'nodes')).toHaveValue('128')
  await expectWork(page, 'none')
})

test('a long run keeps the page responsive, and stops when it is canceled or the user leaves', async ({ page }) => {
  await openExperiment(page, endless)
  await ui.run(page).click()
  await expectWork(page, 'running')
  const theme = page.locator('html')
  const before = await theme.getAttribute('data-theme')
  await common.moreMenu(page).click()
  await common.themeItem(page).click()
  await expect(theme).not.toHaveAttribute('data-theme', before ?? '')
  await expectWork(page, 'running')
  await ui.cancel(page).click()
  await expectWork(page, 'cancelled')
  // The worker has been terminated, and the next run starts a new one.
  await expect.poll(() => page.workers().length).toBe(0)
  await ui.field(page, 'nodes').fill('64')
  await ui.field(page, 'lookups').fill('200')
  await runToEnd(page)
  const entry = await ui.result(page).getAttribute('data-entry')

  await test.step('earlier results are still shown after navigating back', async () => {
    await ui.field(page, 'nodes').fill('100000')
    await ui.field(page, 'lookups').fill('1000000')
    await ui.run(page).click()
    await expect.poll(() => page.workers().length).toBe(1)
    await common.homeLink(page).click()
    await expect.poll(() => page.workers().length).toBe(0)
    await page.goBack()
    await expect(ui.result(page)).toHaveAttribute('data-entry', entry)
  })
})

test('a run with 100,000 nodes finishes and keeps the page responsive', async ({ page }) => {
  await openExperiment(page, `${route}/nodes=100000&lookups=1000&bits=32&seed=1`)
  const frames = await countFrames(page)
  await ui.run(page).click()
  await expectWork(page, 'done', 90_000)
  // A page that computed on the main thread would draw no frames.
  expect(await frames()).toBeGreaterThan(20)
  // Half of log2 of 100,000 is 8.3.
  expect(Math.abs((await figureOf(page, 'mean')) - 8.2)).toBeLessThan(0.4)
})

test('a sweep is plotted over the published results, and its values can be read by keyboard', async ({ page }) => {
  await openExperiment(page, '#/quorum/experiments/fan-out/trials=1000')
  await ui.runSweep(page).first().click()
  await expectWork(page, 'done')
  const probe = ui.chartProbe(page)
  await probe.focus()
  const first = await probe.getAttribute('aria-valuetext')
  await page.keyboard.press('ArrowRight')
  await expect(probe).not.toHaveAttribute('aria-valuetext', first ?? '')
  await common.tableViewToggle(page).check()
  expect(await page.locator('figure tbody tr').count()).toBeGreaterThan(2)
})

test('on a phone, the result scrolls into view and nothing is wider than the screen', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 })
  await openExperiment(page, small)
  await runToEnd(page)
  await expect(ui.charts(page).first()).toBeInViewport()
  const main = page.locator('main')
  expect(await main.evaluate((element) => element.scrollWidth - element.clientWidth)).toBeLessThanOrEqual(0)
})
