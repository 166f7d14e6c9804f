// The still pictures of the README.
import type { Page } from '@playwright/test'
import { common } from '../../e2e/locators/common.ts'
import { editor } from '../../e2e/locators/lectureEditor.ts'
import { live } from '../../e2e/locators/live.ts'
import { outcome } from '../../e2e/locators/outcome.ts'
import { ownSlides } from '../../e2e/locators/ownSlides.ts'
import { question } from '../../e2e/locators/study.ts'
import { expect, open, waitUntilReady } from '../../e2e/support/fixtures.ts'
import { LIVE_PAGES } from '../../support/liveSystems.ts'
import type { Slide } from '../../support/slideDecks.ts'
import { goToEnd, openKeyStep } from './navigation.ts'
import type { Picture } from './picture.ts'

async function showWhatIf(page: Page) {
  await openKeyStep(page, '#/custom/custom-two-phase-commit', 3)
  await page.locator('[data-stage] [data-node="C"]').first().click({ button: 'right' })
  await common.crashItem(page).click()
  await expect(outcome.whatIfStrip(page)).toBeVisible()
  await goToEnd(page)
}

async function showLiveSystem(page: Page) {
  await open(page, LIVE_PAGES.quorum)
  const runUntil = (seconds: number) =>
    expect
      .poll(async () => Number(await live.clock(page).getAttribute('data-live-time')), { timeout: 90_000 })
      .toBeGreaterThan(seconds)
  await runUntil(15)
  for (let i = 0; i < 2; i++) await live.writeQuorum(page).press('ArrowLeft')
  await live.writeQuorum(page).blur()
  await runUntil(30)
}

async function showChapterQuestion(page: Page) {
  await page.goto('./#/chapter-quorums/study/7')
  await waitUntilReady(page)
  await expect(question.choices(page).first()).toBeVisible()
}

const SLIDES: readonly Slide[] = [
  ['Week 5: Chord'],
  ['Consistent hashing', 'Nodes and keys share one ring of identifiers', 'A key belongs to its successor'],
  ['Finger tables', 'Finger i points to the successor of n + 2^i', 'A lookup takes O(log N) hops'],
  [
    'Joining the ring',
    'A new node asks any member for its successor',
    'Stabilize and notify repair the pointers',
    'The successor transfers keys to the new node',
  ],
  ['Failures', 'Each node keeps a list of successors', 'Replicas survive a crash'],
  ['Summary', 'Each node knows only O(log N) other nodes'],
]

const RING_DRAWING = `<svg viewBox="-120 -120 240 240" fill="white" stroke="#17406d" stroke-width="3"><circle r="100"/>
  ${[20, 75, 130, 195, 250].map((angle) => `<circle cy="-100" r="13" transform="rotate(${angle})"/>`).join('')}
  <circle cy="-100" r="13" transform="rotate(310)" fill="#f2a541"/></svg>`

/** The browser prints the deck, because it embeds the fonts, as a presentation program does. */
async function printDeck(printer: Page): Promise<Buffer> {
  const toSection = ([title, ...bullets]: Slide) =>
    `<section><h1>${title}</h1>${RING_DRAWING}<ul>${bullets.map((text) => `<li>${text}`).join('')}</ul></section>`
  await printer.setContent(`<style>
    body { margin: 0; font: 30px sans-serif }
    section { height: 540px; break-inside: avoid }
    h1 { margin: 0 0 50px; padding: 30px 50px; font-size: 46px; background: #17406d; color: white }
    svg { float: right; width: 320px; margin: 0 40px }
    li { margin: 0 0 28px 40px }
    </style>${SLIDES.map(toSection).join('')}`)
  const pdf = await printer.pdf({ width: 960, height: 540, printBackground: true })
  await printer.close()
  return pdf
}

/** Drops a deck on the app, and inserts a suggested lesson after one of its pages. */
async function showOwnSlides(page: Page) {
  await open(page, '#/teach')
  const buffer = await printDeck(await page.context().newPage())
  await page.locator('input[type=file]').setInputFiles({ name: 'week 5.pdf', mimeType: 'application/pdf', buffer })
  await editor.row(page, 'Finger tables').click()
  await ownSlides.suggestions(page).first().click()
  await expect(editor.keySteps(page).first()).toBeVisible()
  await editor.row(page, 'Joining the ring').click()
  await expect(ownSlides.page(page, 4)).toBeVisible()
  await expect(ownSlides.suggestions(page).first()).toBeVisible()
  await waitUntilReady(page)
}

export const README_PICTURES: readonly Picture[] = [
  { name: 'own-slides', show: showOwnSlides },
  { name: 'what-if', show: showWhatIf },
  { name: 'live-system', show: showLiveSystem },
  { name: 'chapter', show: showChapterQuestion },
]
