import { readFileSync } from 'node:fs'
import type { Page } from '@playwright/test'
import { compressForUrl } from '../../src/store/url/urlCompression.ts'
import { common } from './locators/common.ts'
import { FAILED_RING_NOTES, labPages } from './locators/labPages.ts'
import { actions } from './locators/manualActions.ts'
import { showStaleness } from './locators/quorum.ts'
import { TABLE_VIEW } from './locators/topics.ts'
import {
  enterPresenterMode,
  expect,
  open,
  setHash,
  showPanel,
  test,
  waitForPaint,
  waitUntilReady,
} from './support/fixtures.ts'
import { labContents, samplesByLab, unlistedPages } from './support/labContents.ts'
import { findLayoutProblems } from './support/layoutProblems.ts'
import { longTextScenarios } from './support/longTextScenarios.ts'
import { withoutPainting } from './support/painting.ts'
import { setLayer } from './support/stageMenus.ts'
import { lastStep } from './support/stepping.ts'
import { findTranslationProblems } from './support/translation.ts'

// Checks every page at every screen size for clipped or overlapping content, with one page load each. `LAYOUT=all`
// checks every scenario; use it after changing a layout.
test.use({ contextOptions: { reducedMotion: 'reduce' } })

const SIZES = [
  { width: 1440, height: 900 },
  { width: 1280, height: 720 },
  // The browser viewport on a 1366 x 768 laptop.
  { width: 1366, height: 625 },
  { width: 1024, height: 768 },
  // Half of a large screen.
  { width: 960, height: 900 },
  { width: 900, height: 700 },
  // A frame in a course page, a page zoomed to 200%, and phones in landscape and portrait.
  { width: 800, height: 500 },
  ...(process.env.LAYOUT === 'all'
    ? [
        { width: 720, height: 450 },
        { width: 932, height: 430 },
      ]
    : []),
  { width: 844, height: 390 },
  { width: 667, height: 375 },
  { width: 390, height: 844 },
  { width: 360, height: 640 },
]
/** The sizes at which unusually long texts are tested. */
const LONG_TEXT_SIZES = [
  { width: 1440, height: 900 },
  { width: 390, height: 844 },
]
/** The sizes at which pages without a sidebar change their layout. */
const PAGE_SIZES = [
  { width: 1280, height: 800 },
  { width: 900, height: 700 },
  { width: 667, height: 375 },
  { width: 360, height: 640 },
]
const EMBED_SIZES = [
  { width: 800, height: 500 },
  { width: 480, height: 360 },
  { width: 390, height: 844 },
]
const PRESENTER_SIZES = [
  { width: 1920, height: 1080 },
  { width: 1280, height: 720 },
]

/** Resizes the page to each size, and returns the layout problems, each labeled with its page and size. */
const problemsAt = (page: Page, sizes: typeof SIZES, where: string) =>
  withoutPainting(page, () => findProblemsAt(page, sizes, where))

async function findProblemsAt(page: Page, sizes: typeof SIZES, where: string): Promise<string[]> {
  const found: string[] = []
  for (const size of sizes) {
    await page.setViewportSize(size)
    const problems = await page.evaluate(findLayoutProblems)
    // Small text and small targets are reported only with `LAYOUT=all`.
    const shown = problems.filter((problem) => process.env.LAYOUT === 'all' || !/^(words|target) of/.test(problem))
    found.push(...shown.map((problem) => `${where}, ${size.width}x${size.height}: ${problem}`))
    // When the sidebar is beside the figure, the invariants must be fully visible, whatever else the sidebar contains.
    const isBeside = size.width >= 900 && size.height >= 600
    if (isBeside && (await page.locator('[data-property]').last().isVisible()))
      await expect(page.locator('[data-property]').last()).toBeInViewport({ ratio: 0.99 })
  }
  return found
}

const runs = samplesByLab<Record<string, number[]>>(
  {
    // The dial of chord-fingers-80 has a number beside the last action.
    chord: { 'chord-join-50': [8, 16], 'chord-lookup-42': [12], 'chord-fingers-80': [0] },
    overlays: { 'overlays-can-join': [6] },
    threads: { 'threads-counter': [12] },
    raft: { 'raft-minority': [30] },
    custom: { 'custom-two-phase-commit-blocking': [14], 'custom-paxos': [9] },
    spark: { 'spark-recovery': [50], 'spark-dependencies': [30] },
    stack: { 'stack-machine-dies': [1035] },
    tiers: { 'tiers-hedged': [20] },
    quorum: { 'quorum-put-at-3-get-at-3': [24] },
    mesos: { 'mesos-two-frameworks': [27], 'mesos-challenge-idle': [10] },
    mapreduce: { 'mapreduce-word-count': [124], 'mapreduce-hdfs-silent': [89] },
  },
  (first) => ({ [first]: [5] }),
).flatMap(([lab, samples]) => Object.entries(samples).map(([name, steps]) => ({ place: `${lab}/${name}`, steps })))
const allRuns = labContents.flatMap(({ places }) => places.map((route) => ({ place: route, steps: [0, 7, 20] })))

const sweptRuns = process.env.LAYOUT === 'all' ? allRuns : runs

/** Shows a step, or the last step of a shorter run, once the whole run is recorded. */
async function showStep(page: Page, route: string, step: number) {
  await open(page, `#/${route}/${step}`)
  const last = await lastStep(page)
  await expect(page.locator('main')).toHaveAttribute('data-step', String(Math.min(step, last)))
}

for (const { lab } of labContents) {
  test(`runs of ${lab} fit every screen`, async ({ page }) => {
    const found: string[] = []
    for (const { place, steps } of sweptRuns.filter((run) => run.place.startsWith(`${lab}/`))) {
      for (const step of steps) {
        await showStep(page, place, step)
        found.push(...(await problemsAt(page, SIZES, `${place}/${step}`)))
      }
      await enterPresenterMode(page)
      found.push(...(await problemsAt(page, PRESENTER_SIZES, `${place}, presented`)))
      await page.keyboard.press('Escape')
      await expect(page.locator('[data-mode="presenter"]')).toHaveCount(0)
      await page.setViewportSize(SIZES[0])
    }
    expect(found).toEqual([])
  })
}

test('embedded runs fit every frame', async ({ page }) => {
  const found: string[] = []
  for (const { place, steps } of sweptRuns) {
    const { title } = JSON.parse(readFileSync(`public/scenarios/${place.split('/')[1]}.json`, 'utf8'))
    // Only the URL fragment differs between runs, so the page loads once.
    await page.goto(`./?embed#/${place}/${steps.at(-1)}/x`)
    await expect(page.locator('main h1')).toHaveText(title)
    await page.waitForFunction(
      (wanted) => {
        const { step, steps: last } = document.querySelector('main').dataset
        return Number(step) === (wanted.mayBeBeyondEnd ? Math.min(wanted.step, Number(last)) : wanted.step)
      },
      { step: steps.at(-1), mayBeBeyondEnd: process.env.LAYOUT === 'all' },
    )
    await waitUntilReady(page)
    found.push(...(await problemsAt(page, EMBED_SIZES, `${place}, embedded`)))
  }
  expect(found).toEqual([])
})

for (const { lab, at, steps } of longTextScenarios) {
  test(`long names, Arabic and Hebrew stay in their boxes: ${lab}`, async ({ page }) => {
    const found: string[] = []
    await open(page, at(steps[0]))
    await expect(page.locator('main')).toHaveAttribute('data-recording', 'false')
    for (const step of steps) {
      await setHash(page, at(step))
      await expect(page.locator('main')).toHaveAttribute('data-step', String(step))
      found.push(...(await problemsAt(page, LONG_TEXT_SIZES, `step ${step}`)))
    }
    await page.setViewportSize({ width: 1440, height: 900 })
    await setLayer(page, TABLE_VIEW)
    found.push(...(await problemsAt(page, LONG_TEXT_SIZES, 'table view')))
    expect(found).toEqual([])
  })
}

test('only a node that the user selected has a halo, and a click does not outline the stage', async ({ page }) => {
  const halo = page.locator('main [class*="_halo_"]')
  for (const [route, node] of [
    ['chord/chord-join-50/10', '58'],
    ['mesos/mesos-two-frameworks/26', 'S1'],
  ] as const) {
    await open(page, `#/${route}`)
    await expect(page.locator(`svg [data-node="${node}"]`)).toBeVisible()
    await expect(halo).toHaveCount(0)
    await page.locator(`svg [data-node="${node}"]`).click()
    await expect(halo).toHaveCount(1)
    const step = Number(await page.locator('main').getAttribute('data-step'))
    await page.keyboard.press('ArrowRight')
    await expect(page.locator('main')).not.toHaveAttribute('data-step', String(step))
    const stage = common.stage(page)
    await expect(stage).toBeFocused()
    await expect(stage).toHaveCSS('outline-style', 'none')
  }
})

test('the notes about failed nodes do not overlap the actions on any screen', async ({ page }) => {
  await open(page, '#/chord/chord-join-50/16')
  await showPanel(page, 'State', 'State')
  for (const node of ['4', '8', '15', '20', '32']) {
    await page.locator(`svg [data-node="${node}"]`).click()
    await actions.crash(common.nodePanel(page, node)).click()
    await expect(actions.recover(common.nodePanel(page, node))).toBeVisible()
  }
  await expect(page.locator('[data-found]')).toBeVisible()
  await expect(page.locator('[data-found]')).toContainText(FAILED_RING_NOTES)
  const problems = await problemsAt(page, [{ width: 1280, height: 800 }, ...SIZES], 'five down')
  expect(problems.filter((problem) => FAILED_RING_NOTES.test(problem))).toEqual([])
  // The sentence shrinks to make space for the notice, but must stay readable.
  await page.setViewportSize({ width: 390, height: 844 })
  await waitForPaint(page)
  const size = await common
    .narration(page)
    .evaluate((narration) => Number.parseFloat(getComputedStyle(narration).fontSize) * narration.currentCSSZoom)
  expect(size).toBeGreaterThan(15)
})

test('charts in the side panel scroll fully into view, and the panel fades out when more content is below', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 620 })
  await open(page, '#/quorum/quorum-put-at-3-get-at-3/24')
  await showPanel(page, 'State')
  await showStaleness(page)
  const curves = page.locator('[data-pane="Odds"] figure').first()
  const fade = () =>
    common.sidebar(page).evaluate((sidebar) => getComputedStyle(sidebar.lastElementChild, '::before').backgroundImage)
  await expect.poll(fade).toContain('gradient')
  await curves.scrollIntoViewIfNeeded()
  await expect(curves).toBeInViewport({ ratio: 0.95 })
  await open(page, '#/chord/chord-join-50/8')
  await expect.poll(fade).toBe('none')
})

test.describe('by touch', () => {
  test.use({ hasTouch: true, isMobile: true, viewport: { width: 390, height: 844 } })

  test('touch targets are large and do not overlap, and the State panel shows a node’s values', async ({ page }) => {
    await open(page, '#/chord/chord-join-50/8')
    await page.locator('svg [data-node="4"]').tap()
    // The node's actions lie over the buttons of the panels. Closing them keeps the node selected.
    await common.closeNodeActions(page).tap()
    await showPanel(page, 'State', 'State')
    await expect(page.locator('dd[data-field="successor"]')).toBeInViewport({ ratio: 0.9 })
    await actions.crash(common.nodePanel(page, 4)).tap()
    await expect(page.locator('[data-fork]')).toBeVisible()

    const found: string[] = []
    for (const { place, steps } of runs) {
      // The first run is already open, with its branch.
      if (place !== runs[0]?.place) await open(page, `#/${place}/${steps[0]}`)
      for (const size of [
        { width: 360, height: 640 },
        { width: 844, height: 390 },
        { width: 1024, height: 768 },
        // An interactive whiteboard in a lecture hall.
        { width: 1920, height: 1080 },
      ]) {
        const problems = await withoutPainting(page, async () => {
          await page.setViewportSize(size)
          return page.evaluate(findLayoutProblems)
        })
        found.push(
          ...problems
            .filter((problem) => !problem.startsWith('words of'))
            // When the sidebar is beside the figure, list rows have the line spacing of normal text.
            .filter((problem) => size.width < 900 || !/^target.*_(line|cell|earlier)_/.test(problem))
            .filter((problem) => size.height !== 768 || !/^target.*_row_/.test(problem))
            .map((problem) => `${place}, ${size.width}x${size.height}: ${problem}`),
        )
      }
    }
    expect(found).toEqual([])
  })
})

test('the reason for a stale read is shown exactly once on every screen', async ({ page }) => {
  await open(page, '#/quorum/quorum-stale-read/30')
  for (const size of SIZES) {
    await page.setViewportSize(size)
    const reason = page.locator('[data-trouble]')
    await expect(reason).toHaveCount(1)
    await expect(reason).toBeInViewport({ ratio: 0.9 })
  }
})

const pages = [
  '',
  '#/lecture-1',
  '#/chord/directory/keys/32/1/14/1/+50-15',
  '#/chord/lookup-success',
  '#/chord/variants/chord-broken-two-rings/30',
  '#/chord/experiments/failures',
  '#/quorum/explore/n=5&w=2&r=2&p=0.01&lost=0',
  '#/overlays/compare/step=2',
  '#/mesos/four/bursts/10',
  '#/mesos/grain/60',
  '#/mesos/design',
  '#/mesos/sharing/180/refuse',
  '#/threads/divide',
  '#/tiers/rent',
  '#/tiers/deluge',
  '#/tiers/stacks/part=mesos&without=mr',
  '#/mapreduce/scan',
  '#/mapreduce/scale-out',
  '#/mapreduce/blocks',
  '#/chord/exercise',
  '#/chord/hashing-exercise',
  '#/quorum/exercise',
  '#/mesos/exercise',
  '#/mapreduce/exercise',
  '#/mapreduce/hdfs-exercise',
  '#/mapreduce/result/declaration/plain/people',
  `#/mapreduce/result/~${compressForUrl({ v: 1, name: 'Inverted index', pairs: [[0, 'rose', 'd1, d2']] })}`,
]
test('the home page and the lab pages other than runs fit every screen', async ({ page }) => {
  const found: string[] = []
  await open(page, '')
  for (const route of [...pages, ...unlistedPages(pages)]) {
    await setHash(page, route || '#/')
    const [, lab, id] = route.split('/')
    const readySelector =
      id !== undefined
        ? `main[data-page="${lab}/${id}"]`
        : lab === undefined
          ? '[data-topic-card] svg'
          : `main[data-lecture="${lab}"]`
    await expect(page.locator(readySelector).first()).toBeVisible()
    // The frame of a lab page is visible before its content has loaded.
    await waitUntilReady(page)
    found.push(...(await page.evaluate(findTranslationProblems)))
    found.push(...(await problemsAt(page, process.env.LAYOUT === 'all' ? SIZES : PAGE_SIZES, route || 'home')))
  }
  // A known defect: on the narrowest phone, the titles of two runs side by side lose their last line.
  const knownProblem = /^#\/(quorum|raft)\/leaders, 360x640: cut off by span/
  expect(found.filter((problem) => !knownProblem.test(problem))).toEqual([])
})

const presentedRoutes = [
  '#/chord/directory/keys/32/1/14/1/+50-15',
  '#/chord/directory/queries/6/directory/crashed',
  '#/overlays/compare/step=2',
  '#/mesos/four/slow/9',
  '#/mesos/grain/95',
  '#/mesos/sharing/180/nothing',
  '#/tiers/rent',
  '#/tiers/deluge',
  '#/tiers/stacks/part=mesos&without=mr',
  '#/tiers/rent/show=layers',
  '#/tiers/rent/show=virtual',
  '#/tiers/deluge/show=science',
  '#/threads/divide',
  '#/mapreduce/scan',
  '#/mapreduce/result/declaration/plain/people',
  '#/quorum/explore',
  '#/quorum/explore/n=10&w=3&r=3',
  '#/quorum/explore/n=100&w=30&r=80',
  '#/chord/variants/chord-broken-two-rings/40',
  // A page with one chart, a page with several charts, and a chart with long labels at the ends of its lines.
  '#/chord/experiments/path-length',
  '#/quorum/experiments/subsets',
  '#/quorum/experiments/pbs',
  '#/quorum/history',
  '#/quorum/history/~eNqFz7sKwzAMheFXKWf2kt4G730LL6orikFRQ7BDIOTdK1ModQvNJM4_fKAFE3znoNQzPC4z9YMwHDLP2cISECWx5gC_C6AAZ-f2eM2hWK9hIilcW1dXJJH3GDmXUes8r0G_vGvr3fmvt2-9w68XtzwtIp_ksSVPRtrzSVNOJPY_1ifKbVYe',
]
test('in presenter mode, the lab pages other than runs fit and their text is large enough for a lecture hall', async ({
  page,
}) => {
  const found: string[] = []
  await open(page, presentedRoutes[0] ?? '')
  await enterPresenterMode(page)
  for (const route of presentedRoutes) {
    await setHash(page, route)
    const [, lab, id] = route.split('/')
    await expect(page.locator(`main[data-page="${lab}/${id}"]`)).toBeVisible()
    await waitUntilReady(page)
    await expect(labPages.inProgress(page)).toHaveCount(0)
    await expect(page.locator('[data-work="running"]')).toHaveCount(0)
    found.push(...(await problemsAt(page, PRESENTER_SIZES, `${route}, presented`)))
    await page.setViewportSize({ width: 1920, height: 1080 })
    // The page reacts to its new size after a short delay.
    await expect.poll(() => page.locator('main').evaluate(smallestText), { message: route }).toBeGreaterThanOrEqual(27)
  }
  expect(found).toEqual([])
})

/** Returns the font size of the smallest visible text, in screen pixels. */
function smallestText(root: Element): number {
  const sizes = [...root.querySelectorAll('*')]
    .filter((element) => [...element.childNodes].some((node) => node.nodeType === 3 && node.textContent?.trim()))
    // Skip one-pixel elements, which exist only for screen readers.
    .filter((element) => element.checkVisibility() && element.getBoundingClientRect().width > 2)
    .map((element) => Number.parseFloat(getComputedStyle(element).fontSize) * element.currentCSSZoom)
  return Math.min(...sizes)
}
