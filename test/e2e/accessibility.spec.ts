import type { Locator, Page } from '@playwright/test'
import { stripHeadlineMarkup } from '../../src/narration/story/keyStepClaims.ts'
import { compressForUrl } from '../../src/store/url/urlCompression.ts'
import { chord } from './locators/chord.ts'
import { common } from './locators/common.ts'
import { labPages } from './locators/labPages.ts'
import { lecture } from './locators/presenting.ts'
import { task } from './locators/study.ts'
import { expectLabelsInNames, expectNoViolations } from './support/accessibility.ts'
import { enterPresenterMode, expect, open, setHash, showPanel, test, waitUntilReady } from './support/fixtures.ts'
import { samplesByLab, unlistedPages } from './support/labContents.ts'
import { firstStopOnPage } from './support/lectures.ts'
import { plainNarration } from './support/model.ts'

// Use reduced motion so that colors are not measured halfway through a fade.
test.use({ contextOptions: { reducedMotion: 'reduce' } })

const runs = samplesByLab(
  {
    chord: ['chord-join-50/0', 'chord-join-50/8', 'chord-lookup-42/9', 'chord-virtual-nodes/1'],
    overlays: ['overlays-can-join/6'],
    threads: ['threads-counter/12'],
    raft: ['raft-minority/30'],
    custom: ['custom-two-phase-commit-blocking/14', 'custom-paxos/9'],
    spark: ['spark-recovery/50', 'spark-lazy/0'],
    stack: ['stack-machine-dies/1035'],
    tiers: ['tiers-hedged/20'],
    quorum: ['quorum-put-k14/6', 'quorum-put-at-3-get-at-3/20'],
    mesos: ['mesos-two-frameworks/12'],
    mapreduce: [
      'mapreduce-word-count/60',
      'mapreduce-word-count/4',
      'mapreduce-worker-fails/258',
      'mapreduce-text-file/374',
      'mapreduce-hdfs-silent/89',
    ],
  },
  (first) => [`${first}/5`],
)

/** Another test already checks this route in normal mode, so the sweep checks it only in presenter mode. */
const QUICK_ROUTE = 'chord-join-50/8'

test('the home page has no accessibility violation', async ({ page }) => {
  await open(page, '')
  await expectNoViolations(page, 'home')
})

test('join(50) has no accessibility violation', async ({ page }) => {
  await open(page, `#/chord/${QUICK_ROUTE}`)
  await expectNoViolations(page, QUICK_ROUTE)
})

test.describe('with settings for low vision', () => {
  test.use({ fresh: true })

  test('highlights, selections, definitions, sentences and figures stay visible', async ({ page }) => {
    await page.emulateMedia({ forcedColors: 'active', colorScheme: 'dark' })
    await open(page, '#/chord/chord-join-50/11')
    const narration = page.getByTestId('narration')
    await expect(narration.locator('mark').first()).toHaveCSS('background-color', 'rgb(255, 255, 0)')
    await expect(page.locator('[data-views] [aria-pressed="true"]')).toHaveCSS('outline-style', 'solid')
    await expect(page.locator('[data-card="58"]')).toHaveAccessibleName(chord.nameOfCard58AfterNotify)
    // Pale lines and keys take the colors of a field's border and of a key. color.test.ts checks that border's contrast.
    await expect(page.locator('html')).toHaveCSS('--line-2', '#66768e')
    await expect(page.locator('[data-key][data-emphasis="faint"]').first()).toHaveCSS('fill', 'rgb(185, 111, 192)')

    const definition = page.getByRole('note')
    await narration.locator('[data-term]').first().hover()
    const card = await definition.boundingBox()
    await page.mouse.move(card.x + 20, card.y + 20, { steps: 20 })
    await expect(definition).toBeVisible()
    await page.keyboard.press('Escape')
    await expect(definition).toHaveCount(0)

    const figure = page.locator('[data-stage] [data-figure]')
    await narration.evaluate(({ style }) => Object.assign(style, { lineHeight: '1.5', letterSpacing: '0.12em' }))
    const sentence = await narration.boundingBox()
    expect(sentence.y + sentence.height - (await figure.boundingBox()).y).toBeLessThanOrEqual(12)

    await open(page, '#/chapter-chord/study/repair-the-ring')
    // These are windows at 200% and 400% zoom.
    for (const size of [
      { width: 640, height: 400 },
      { width: 320, height: 256 },
    ]) {
      await page.setViewportSize(size)
      await expect.poll(async () => (await figure.boundingBox()).width).toBeGreaterThan(280)
      // The figure adapts to the new size a few frames later, which can move a part out of view again.
      for (const part of [task.machine(page, '44'), task.hint(page)])
        await expect(async () => {
          await part.scrollIntoViewIfNeeded()
          await expect(part).toBeInViewport({ ratio: 0.9, timeout: 1000 })
        }).toPass()
    }
  })

  test('lessons, titles and buttons fit a width of 320 px, also with wider text spacing', async ({ page }) => {
    await page.setViewportSize({ width: 320, height: 640 })
    for (const route of [
      '#/topics/chord',
      '#/teach',
      '#/chapter-chord',
      '#/chapter-chord/study/adding-a-node-to-the-ring',
      '#/quorum/quorum-put-k14/6',
    ]) {
      await open(page, route)
      const overflowing = await page.evaluate(() => {
        const parts = [...document.querySelectorAll<HTMLElement>('main, main ul, [data-topic-line], header span')]
        for (const { style } of document.querySelectorAll<HTMLElement>('body *'))
          Object.assign(style, { letterSpacing: '0.12em', wordSpacing: '0.16em' })
        return parts
          .filter(({ clientWidth, scrollWidth }) => clientWidth > 1 && scrollWidth > clientWidth)
          .map(({ textContent }) => textContent.slice(0, 40))
      })
      expect(overflowing, route).toEqual([])
    }
  })
})

for (const [lab, routes] of runs) {
  test(`runs of ${lab} have no accessibility violation in normal mode and in presenter mode`, async ({ page }) => {
    for (const route of routes) {
      await open(page, `#/${lab}/${route}`)
      await expect(page.locator('main')).toHaveAttribute('data-step', route.split('/')[1])
      if (route !== QUICK_ROUTE) await expectNoViolations(page, route)
      await expectLabelsInNames(page, route)
      await enterPresenterMode(page)
      await expectNoViolations(page, `${route}, presented`)
      await page.keyboard.press('Escape')
      await expect(page.locator('[data-mode="presenter"]')).toHaveCount(0)
    }
  })
}

test('the history of a run has no accessibility violation', async ({ page }) => {
  await open(page, '#/quorum/quorum-new-then-old/20')
  for (const route of ['quorum-new-then-old/20', 'quorum-write-back/24']) {
    await setHash(page, `#/quorum/${route}`)
    await expect(page.locator('main')).toHaveAttribute('data-step', route.split('/')[1])
    await showPanel(page, 'State')
    await labPages.historyTab(page).click()
    await page.locator('[data-operation]').first().click()
    await expect(page.locator('[data-listed]').first()).toBeVisible()
    await expectNoViolations(page, route)
  }
})

/** The lab pages other than runs, each with a locator that appears when the page has finished computing. */
const pages: readonly (readonly [place: string, done: string | ((page: Page) => Locator)])[] = [
  ['#/chord/directory/keys/32/1/14/1/+50-15', '[data-page="chord/directory"] [data-moved-by]'],
  ['#/chord/directory/queries/6/fingers/crashed', '[data-measured="true"]'],
  ['#/chord/lookup-success', '[data-curve]'],
  ['#/chord/variants/chord-broken-two-rings/34', '[data-recorded="true"]'],
  ['#/chord/experiments/path-length/nodes=64&lookups=200', '[data-page="chord/experiments"] h1'],
  // One case that lists every pair of quorums and has a lost replica, and one with too many quorums to list.
  ['#/quorum/explore/n=5&w=3&r=3&lost=1', '[data-choice^="n=5&w=3"]'],
  ['#/quorum/explore/n=100&w=30&r=30&show=bothAvailable', '[data-choice^="n=100&w=30"]'],
  ['#/overlays/compare/fail=33&step=3', '[data-computed] svg[role=img]'],
  ['#/mesos/four/bursts/10', '[data-computed] [data-scheduler] svg'],
  ['#/mesos/design', '[data-design-figure] svg'],
  ['#/mesos/grain/60', '[data-computed] [data-scheduler] svg'],
  ['#/mesos/sharing/180/refuse', '[data-computed] [data-future]'],
  ['#/threads/divide', '[data-page="threads/divide"] mark'],
  ['#/tiers/rent/owned=60', '[data-value="rent"]'],
  ['#/tiers/deluge', '[data-page="tiers/deluge"] dd[data-value]'],
  ['#/tiers/stacks/part=sql&without=mr', '[data-stack]'],
  ['#/chord/exercise', '[data-testid="exercise-answer"]'],
  ['#/chord/hashing-exercise', '[data-testid="exercise-answer"]'],
  ['#/quorum/exercise', '[data-testid="exercise-answer"]'],
  ['#/mesos/exercise', '[data-testid="exercise-answer"]'],
  ['#/mapreduce/exercise', '[data-testid="exercise-answer"]'],
  ['#/mapreduce/hdfs-exercise', '[data-testid="exercise-answer"]'],
  ['#/mapreduce/blocks', '[data-diagram="blocks"]'],
  ['#/mapreduce/scan', '[data-way="scan"]'],
  ['#/mapreduce/result/declaration/plain/people', '[data-holds="true"]'],
  [
    `#/mapreduce/result/~${compressForUrl({ v: 1, name: 'Inverted index', pairs: [[0, 'rose', 'd1, d2']] })}`,
    labPages.resultPairs,
  ],
]

test('lab pages other than runs have no accessibility violation', async ({ page }) => {
  await open(page, pages[0][0])
  const others = unlistedPages(pages.map(([route]) => route)).map(
    (route) => [route, `main[data-page="${route.slice(2)}"] :is(svg, textarea)`] as const,
  )
  for (const [route, done] of [...pages, ...others]) {
    await setHash(page, route)
    // The previous page may match `done` too, as all exercise pages do.
    const [, lab, id] = route.split('/')
    await expect(page.locator(`main[data-page="${lab}/${id}"]`)).toBeVisible()
    await waitUntilReady(page)
    await expect(
      (typeof done === 'string' ? page.locator(done) : done(page)).filter({ visible: true }).first(),
    ).toBeVisible()
    await expectNoViolations(page, route)
    // The rule also reports a value beside a label, such as a count or the changing value of a live node.
    if (!/^(result|leaders)$|live$/.test(id)) await expectLabelsInNames(page, route)
  }
})

test('a lecture, a title screen and one of its pages in presenter mode, have no accessibility violation', async ({
  page,
}) => {
  await open(page, '#/lecture-1')
  await expect(lecture.start(page)).toBeVisible()
  await expectNoViolations(page, 'lecture 1')
  await open(page, '#/lecture-1/section-1')
  await expect(lecture.sectionTitle(page)).toBeVisible()
  await expectNoViolations(page, 'title screen')
  await open(page, '#/lecture-1')
  const stop = await firstStopOnPage('lecture-1', 'chord/directory')
  await lecture.stop(page, stop.title).click()
  await expect(plainNarration(page)).toHaveText(stripHeadlineMarkup(stop.beats[0].claim))
  await enterPresenterMode(page)
  await expectNoViolations(page, 'chord/directory, presented')
})

test('experiments with a result have no accessibility violation', async ({ page }) => {
  for (const [route, button] of [
    ['chord/experiments/path-length/nodes=64&lookups=200', labPages.runExperiment],
    // This sweep finishes quickly.
    ['quorum/experiments/pbs/seed=2', labPages.runSweep],
  ] as const) {
    await open(page, `#/${route}`)
    await expect(page.locator(`[data-experiment="${route.split('/')[2]}"]`)).toBeVisible()
    await button(page).first().click()
    await expect(page.locator('[data-work="done"]')).toBeVisible()
    await expectNoViolations(page, route)
  }
  await common.tableViewToggle(page).first().check()
  await expectNoViolations(page, 'table view')
})
