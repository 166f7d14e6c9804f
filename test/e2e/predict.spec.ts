import { readFile } from 'node:fs/promises'
import type { Page } from '@playwright/test'
import { sentenceToText } from '../../src/engine/record/stepNote.ts'
import { explainCorrectAnswer } from '../../src/features/predict/answers.ts'
import { predict, SPOILERS } from './locators/exercises.ts'
import { expectNoViolations } from './support/accessibility.ts'
import { enterPresenterMode, expect, open, showPanel, test } from './support/fixtures.ts'
import { modelOf, plainNarration } from './support/model.ts'
import { measureFigure } from './support/questionShifts.ts'
import { questionBefore } from './support/questions.ts'
import { startTool } from './support/stageMenus.ts'
import { expectStep, pressTo } from './support/stepping.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

/** After a right answer, the verdict has no paragraph about a wrong guess. */
async function expectRightAnswer(page: Page, label: string) {
  await expect(predict.verdict(page).locator('mark')).toContainText(label)
  await expect(predict.verdict(page).locator('p')).toHaveCount(1)
}

test('a wrong guess is shown beside the right answer, and the quiz continues by keyboard, is scored, saved and presented', async ({
  page,
}) => {
  await open(page, '#/chord/chord-join-50/10')
  await startTool(page, 'predict')
  const model = await modelOf('chord-join-50')
  const question = await questionBefore(model, 11)
  const { right } = question
  // The predecessor of node 50 is nil, so the row on its card represents the pointer.
  const wrong = question.choices.findLast(({ label }) => label.includes('50'))
  await expect(plainNarration(page)).toContainText(sentenceToText(question.prompt))
  await expectNoViolations(page, 'a question')
  await page.locator(`[data-choice="${wrong.label}"] rect`).click()
  const verdict = predict.verdict(page)
  await expect(verdict.locator('p')).toContainText([wrong.whyNot, explainCorrectAnswer(question, question.trace)])
  await expect(verdict.locator('mark')).toContainText(right.label)
  await expect(page.locator('[data-choice]')).toHaveText([`${wrong.label}✕`, `${right.label}✓`])
  await expectNoViolations(page, 'an answer')

  await predict.replay(page).press('Enter')
  await predict.answers(page).filter({ hasText: right.label }).press('Enter')
  await expectRightAnswer(page, right.label)
  await expect(predict.score(page, 0, 1)).toBeVisible()
  await expect(predict.nextQuestion(page)).toBeFocused()
  const saving = page.waitForEvent('download')
  await predict.saveResults(page).click()
  expect(await readFile(await (await saving).path(), 'utf8')).toContain(`,${wrong.label},${right.label},0,`)

  await pressTo(page, 'ArrowRight', 12)
  await enterPresenterMode(page)
  await pressTo(page, 'n', 14)
  const letters = predict.answers(page)
  await expect(letters).toHaveCount(3)
  const { label } = (await questionBefore(model, 15)).right
  const letter = await letters.filter({ hasText: label }).locator('kbd').innerText()
  await pressTo(page, letter.toLowerCase(), 15)
  await expectRightAnswer(page, label)

  // The URL follows the step with a delay.
  await expect(page).toHaveURL(/chord-join-50\/15\b/)
  await page.reload()
  await expectStep(page, 15)
  await startTool(page, 'predict')
  await expect(predict.score(page, 1, 2)).toBeVisible()
})

for (const [name, step] of [
  ['chord-join-50', 10],
  ['quorum-put-at-3-get-at-3', 28],
  ['mesos-two-frameworks', 21],
  ['mapreduce-word-count', 115],
] as const) {
  test(`no visible, hidden or screen reader text reveals the answer in advance: ${name}`, async ({ page }) => {
    const model = await modelOf(name)
    const { right } = await questionBefore(model, model.recording.stopAfter(step))
    await open(page, `#/${model.scenario.lab}/${name}/${step}`)
    await showPanel(page, 'Messages')
    await page.keyboard.press('q')
    const answer = predict.answers(page).filter({ has: page.getByText(right.label, { exact: true }) })
    await expect(answer).toBeVisible()
    const findSpoiler = async () =>
      SPOILERS[name].exec(await page.evaluate(() => document.body.innerHTML + document.body.textContent))?.[0]
    expect(await findSpoiler()).toBeUndefined()
    await expect(page.locator('[data-tense="future"]')).toHaveCount(0)
    await expect(page.locator('[data-messages]')).toHaveCount(0)
    const figure = await measureFigure(page)
    await answer.click()
    await expect(predict.score(page, 1, 1)).toBeVisible()
    expect(await measureFigure(page)).toBe(figure)
    await expect.poll(findSpoiler).toBeDefined()
  })
}

test.describe('on a phone', () => {
  test.use({
    hasTouch: true,
    viewport: { width: 390, height: 844 },
    contextOptions: { reducedMotion: 'no-preference' },
  })

  test('the user answers by tapping a replica', async ({ page }) => {
    await open(page, '#/quorum/quorum-put-at-3-get-at-3/22')
    await startTool(page, 'predict')
    await page.locator('[data-choice="N3"] rect').tap()
    await expectStep(page, 23)
    await expectRightAnswer(page, 'N3')
    await expect(predict.verdict(page)).toBeInViewport()
  })
})
