import type { Locator, Page } from '@playwright/test'
import { stripHeadlineMarkup } from '../../src/narration/story/keyStepClaims.ts'
import { publicLecture } from '../support/lectures.ts'
import { LIVE_PAGES } from '../support/liveSystems.ts'
import { common } from './locators/common.ts'
import { editor } from './locators/lectureEditor.ts'
import { live } from './locators/live.ts'
import { practice } from './locators/practice.ts'
import { question, study, task } from './locators/study.ts'
import { teachPage } from './locators/topics.ts'
import {
  AT_ROOT_OF_ORIGIN,
  expect,
  openAsUser,
  showInvariants,
  showPanel,
  showState,
  test,
  waitForPaint,
  waitUntilReady,
} from './support/fixtures.ts'
import { labContents } from './support/labContents.ts'
import { plainNarration } from './support/model.ts'
import { withoutPainting } from './support/painting.ts'
import { lastStep } from './support/stepping.ts'
import { findTranslationProblems, imitateTranslation } from './support/translation.ts'

test.use(AT_ROOT_OF_ORIGIN)

// The browser's page translation must cause no error and leave no stale text. The fixture `watch` reports the errors.
test.use({ actionTimeout: 120_000, contextOptions: { reducedMotion: 'reduce' } })

const MAX_PRESSES = 9

async function openTranslated(page: Page, route: string) {
  await openAsUser(page, route)
  await imitateTranslation(page)
}

async function expectCurrentText(page: Page) {
  await waitForPaint(page)
  expect(await page.evaluate(findTranslationProblems)).toEqual([])
}

async function click(control: Locator) {
  await control.click()
  await expectCurrentText(control.page())
}

/** Presses → from the start of a lesson, and calls `onStep` after each press. */
async function stepThrough(page: Page, onStep: (presses: number) => Promise<unknown>) {
  const main = page.locator('main')
  const last = String(await lastStep(page))
  for (let presses = 1; presses <= MAX_PRESSES; presses++) {
    const step = await main.getAttribute('data-step')
    if (step === last) return
    await page.keyboard.press('ArrowRight')
    await expect(main).not.toHaveAttribute('data-step', step)
    await waitUntilReady(page)
    await onStep(presses)
  }
}

test('a translated lesson shows the same sentences as the original, each in a new paragraph', async ({ page }) => {
  const sentences: string[] = []
  await openAsUser(page, '#/chord/chord-join-50')
  await stepThrough(page, async () => sentences.push(await common.narration(page).textContent()))
  await page.keyboard.press('Home')
  await waitUntilReady(page)
  await imitateTranslation(page)
  let previous = await common.narration(page).elementHandle()
  await stepThrough(page, async (presses) => {
    await expect(common.narration(page)).toHaveText(sentences[presses - 1])
    expect(await previous.evaluate(({ isConnected }) => isConnected)).toBe(false)
    previous = await common.narration(page).elementHandle()
    await expectCurrentText(page)
  })
  await expect(common.narration(page).locator('font font').first()).toBeVisible()
  await expect(page.locator('[data-mention="node"]').first()).toHaveJSProperty('translate', false)
})

for (const { lab, first } of labContents) {
  test(`a translated lesson of ${lab} works with each panel`, async ({ page }) => {
    await openTranslated(page, `#/${lab}/${first}/0/x/all-messages`)
    await stepThrough(page, async (presses) => {
      if (presses === 1) await showState(page)
      if (presses === 4) await showInvariants(page)
      if (presses === 6) await showPanel(page, 'Code')
      await expectCurrentText(page)
    })
    await page.keyboard.press('End')
    await expectCurrentText(page)
  })
}

test('a translated chapter can be studied to its end', async ({ page }) => {
  const stops = (await publicLecture('chapter-quorums')).sections.flatMap((section) => section.stops)
  await openTranslated(page, '#/chapter-quorums/study')
  await withoutPainting(page, async () => {
    for (const [i, stop] of stops.entries()) {
      for (const [j, keyStep] of stop.beats.entries()) {
        await expect(study.footer(page)).toHaveAttribute('data-study-screen', `${i + 1}.${j}`)
        if (!stop.practice) await expect(plainNarration(page)).toHaveText(stripHeadlineMarkup(keyStep.claim))
        await expectCurrentText(page)
        if (keyStep.task) {
          const panel = task.panel(page)
          await expect(task.tryAgain(panel)).toBeVisible()
          while (await task.showSolution(panel).isHidden()) await task.hint(panel).press('Enter')
          await task.showSolution(panel).press('Enter')
          await expect(task.solved(panel)).toBeVisible()
          await expectCurrentText(page)
        }
        if (keyStep.choices) await question.choices(page).getByRole('button').first().press('Enter')
        else await study.next(study.footer(page)).press('Enter')
      }
    }
  })
  await expect(study.suggestion(page)).toBeVisible()
  await expectCurrentText(page)
})

test('a translated live system reports changes, and its controls keep the focus', async ({ page }) => {
  await openTranslated(page, LIVE_PAGES.quorum)
  await live.speed(page).selectOption('4×')
  for (let i = 0; i < 2; i++) {
    await live.writeQuorum(page).press('ArrowLeft')
    await expectCurrentText(page)
  }
  await click(live.node(page, 'N2'))
  await click(live.recoverItem(page))
  await expect(plainNarration(page)).toContainText('N2')
  await expect(live.gauge(page, 'failed')).toHaveJSProperty('translate', false)
  const button = await live.pause(page).elementHandle()
  await button.press('Enter')
  await expectCurrentText(page)
  expect(await button.evaluate((element) => element === document.activeElement)).toBe(true)
})

test('a translated practice problem gives feedback, and is replaced by a new problem', async ({ page }) => {
  await openTranslated(page, '#/practice/chord-fingers/4821')
  await expect(practice.check(page)).toBeVisible()
  for (const field of await practice.fields(page).all()) await field.fill('1')
  await click(practice.check(page))
  await click(practice.showAnswer(page))
  await expect(practice.marked(page)).toHaveAttribute('data-marked-answer', 'incorrect')
  await click(practice.newProblem(page))
  await expect(practice.check(page)).toBeVisible()
  await expectCurrentText(page)
})

test('the translated lecture editor adds and edits stops', async ({ page }) => {
  await openTranslated(page, '#/')
  await click(teachPage.open(page))
  await click(editor.newLectureItem(page))
  await click(editor.add(page))
  await click(editor.addStopItem(page))
  await editor.stopSearch(page).fill('chord-join-50')
  await click(editor.stopChoices(page).getByRole('button').first())
  await editor.headline(page).fill('Mine')
  await expect(editor.keySteps(page).first()).toContainText('Mine')
  for (const item of [editor.addQuestionItem, editor.addTextItem, editor.addPracticeItem]) {
    await click(editor.add(page))
    await click(item(page))
  }
  await expectCurrentText(page)
  await page.keyboard.press('ControlOrMeta+z')
  await expectCurrentText(page)
})
