// The pictures of the user guide and of the pages on teaching, embedding and model checking.
import type { Page } from '@playwright/test'
import { modelChecker } from '../../e2e/locators/analysis.ts'
import { common } from '../../e2e/locators/common.ts'
import { predict } from '../../e2e/locators/exercises.ts'
import { exporting } from '../../e2e/locators/exporting.ts'
import { speakerView } from '../../e2e/locators/presenting.ts'
import { enterPresenterMode, expect, open, openAsUser, showInvariants, showPanel } from '../../e2e/support/fixtures.ts'
import { labelOf, modelOf } from '../../e2e/support/model.ts'
import { openKeyStep } from './navigation.ts'
import { inFigure, inMain, type Picture } from './picture.ts'

const RUN = '#/chord/chord-join-50'

async function showPresenterMode(page: Page) {
  await page.setViewportSize({ width: 1280, height: 720 })
  await openKeyStep(page, RUN, 4)
  await enterPresenterMode(page)
}

async function showSpeakerView(page: Page): Promise<Page> {
  // The speaker view has a clock, which would change the picture on every run.
  await page.context().clock.setFixedTime(new Date(2026, 0, 12, 10))
  await showPresenterMode(page)
  const opening = page.context().waitForEvent('page')
  await page.keyboard.press('s')
  const speaker = await opening
  await speaker.setViewportSize({ width: 1200, height: 760 })
  for (const mirror of [speakerView.mirror, speakerView.nextMirror]) {
    await expect(mirror(speaker).locator('main[data-ready="true"]')).toBeVisible()
  }
  return speaker
}

async function showQuestion(page: Page) {
  await open(page, `${RUN}/10`)
  await enterPresenterMode(page)
  await page.keyboard.press('q')
  await expect(predict.answers(page).first()).toBeVisible()
}

/** Follows the first example of docs/model-checking.md, up to the answer. */
async function showModelCheckerAnswer(page: Page) {
  await openAsUser(page, '#/quorum/quorum-stale-read')
  await showInvariants(page)
  await modelChecker.check(page, labelOf(await modelOf('quorum-stale-read'), 'SetsOverlap')).click()
  await expect(modelChecker.result(page)).toHaveAttribute('data-outcome', 'violated')
}

async function showExportDialog(page: Page) {
  await open(page, `${RUN}/11`)
  await common.shareMenu(page).click()
  await exporting.openItem(page).click()
  await expect(exporting.slides(page)).toBeVisible()
}

/** Pastes the app's own embed code into a minimal course page. */
async function showEmbeddedRun(page: Page) {
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
  await open(page, `${RUN}/11`)
  await common.shareMenu(page).click()
  await exporting.embedItem(page).click()
  await exporting.copyEmbedCode(page).click()
  await expect(exporting.embedCodeCopied(page)).toBeVisible()
  const embedCode = await page.evaluate(() => navigator.clipboard.readText())
  const body = `<!doctype html><meta charset="utf-8"><title>Course notes</title>
    <body style="margin: 24px 40px; font: 18px sans-serif; background: #faf7f0">
    <h2>Course notes: how a node joins a Chord ring</h2>
    <p>Step through the run below. Which pointers change, and in which order?</p>${embedCode}`
  await page.route('**/course-notes', (route) => route.fulfill({ contentType: 'text/html', body }))
  await page.setViewportSize({ width: 880, height: 650 })
  await page.goto('./course-notes')
  await expect(page.frameLocator('iframe').locator('main[data-ready="true"]')).toBeVisible()
}

export const GUIDE_PICTURES: readonly Picture[] = [
  {
    name: 'user-guide',
    show: async (page) => {
      await open(page, `${RUN}/11`)
      await showPanel(page, 'Code')
    },
    callouts: [
      {
        target: common.settings,
        side: 'right',
        legend:
          'The **header** opens topics, lessons and the Teach page. It also has Settings, the search box, Share and Present.',
      },
      {
        target: common.narration,
        side: 'above',
        legend: 'The **narration** says what happens in the current step, and why.',
      },
      {
        target: inFigure('[data-key-object]'),
        side: 'right',
        legend:
          'The **figure** shows the nodes and the messages in flight. Click a message or a node to change what happens next.',
      },
      {
        target: common.sidebar,
        side: 'left',
        legend: 'The **side panel** opens when you click **Code**, **State** or **Invariants** in the footer.',
      },
      {
        target: inMain('[data-part="timeline"]'),
        side: 'above',
        legend:
          'The **footer** has the **Next** button and the timeline of the run. **Open step** goes through the messages of the current step. **Messages** shows the sequence diagram of the whole run.',
      },
    ],
  },
  { name: 'presenter', show: showPresenterMode },
  { name: 'speaker-view', show: showSpeakerView },
  { name: 'predict', show: showQuestion },
  { name: 'model-checking', show: showModelCheckerAnswer },
  { name: 'export', show: showExportDialog, crop: (page) => page.getByRole('dialog') },
  { name: 'embed', show: showEmbeddedRun },
]
