import { CauseAnalyzer } from '../../src/engine/causes/causeAnalyzer.ts'
import { sentenceToText } from '../../src/engine/record/stepNote.ts'
import { traceCauses, traceEffects } from '../../src/features/why/causalChain.ts'
import { quorumGlossary } from '../../src/labs/quorum/glossary.ts'
import { why, whyAnswers } from './locators/analysis.ts'
import { common } from './locators/common.ts'
import { expectNoViolations } from './support/accessibility.ts'
import { expect, open, showPanel, test } from './support/fixtures.ts'
import { modelOf, type RunModel } from './support/model.ts'

test.use({ preferences: { sidePanel: 'State' }, contextOptions: { reducedMotion: 'reduce' } })

/** Returns the causes or the effects of a step, as the pane lists them. */
function explain({ protocol, scenario, recording }: RunModel, story: typeof traceCauses, step: number) {
  const causes = new CauseAnalyzer(recording, protocol, scenario)
  const run = { causes, recording, names: protocol, listing: protocol.listing(scenario) }
  return [...story(run, recording.step(step))].filter((link) => link !== undefined)
}

test('hovering over a node in the sentence highlights it in the figure, code and Messages, and hovering over a message highlights it in the sentence', async ({
  page,
}) => {
  await open(page, '#/chord/chord-join-50/15')
  await showPanel(page, 'Code')
  await showPanel(page, 'Messages')
  await expect(page.locator('[data-lane-of="50"]')).toBeVisible()
  const sentence = common.narration(page)
  await sentence.getByText('50', { exact: true }).first().hover()
  await expect(page.locator('[data-node="8"]')).toHaveCSS('opacity', '0.25')
  await expect(page.locator('[data-node="50"]')).toHaveCSS('opacity', '1')
  await expect(page.locator('[data-lane-of][data-meant]')).toHaveAttribute('data-lane-of', '50')
  await expect(page.locator('[data-line][data-meant]').last()).toContainText('notify(')
  await page.locator('[data-figure] [data-message]').hover()
  await expect(sentence.locator('[data-meant]')).toHaveText('notify(44)')
  await page.locator('[data-figure] [data-message]').click()
  await why.messageItem(page).click()
  const write = explain(await modelOf('chord-join-50'), traceCauses, 15).find(({ step }) => step === 11)
  await expect(why.pane(page)).toContainText(write.relation)
})

test('the keyboard shows the causes and effects of notify at node 58, and future effects are hidden during prediction', async ({
  page,
}) => {
  await open(page, '#/chord/chord-join-50/11')
  await page.keyboard.press('y')
  const model = await modelOf('chord-join-50')
  await expect(why.pane(page)).toContainText(explain(model, traceCauses, 11)[1].relation)
  const [counterfactual] = explain(model, traceEffects, 11).flatMap(({ counterfactual }) =>
    counterfactual ? [sentenceToText(counterfactual)] : [],
  )
  for (const key of ['Tab', 'Tab', 'Enter']) await page.keyboard.press(key)
  await expect(why.pane(page)).toContainText(counterfactual)
  await expect(page.locator('[data-cause]')).toHaveCount(5)
  await expectNoViolations(page, 'what follows')
  await why.showStep(page, 12).press('Enter')
  await expect(page.locator('main')).toHaveAttribute('data-step', '12')
  await expect(why.pane(page)).toContainText(counterfactual)
  await page.keyboard.press('q')
  await expect(why.pane(page)).toBeHidden()
  for (const key of ['ArrowLeft', 'y']) await page.keyboard.press(key)
  await why.effectsTab(page).press('Enter')
  await expect(page.locator('[data-cause]')).toHaveCount(1)
  for (const key of ['q', 'ArrowRight']) await page.keyboard.press(key)
  await why.valuesTab(page).press('Enter')
  await why.value(why.pane(page), 58).focus()
  await expect(page.locator('[data-node][data-meant]')).toHaveAttribute('data-node', '58')
  await why.value(page, 'successor', 58).press('Enter')
  await expect(why.pane(page).getByRole('listitem').first()).toContainText(/nil\b.*\b58\b/)
  await page.keyboard.press('Escape')
  await expect(why.pane(page)).toBeHidden()
})

test('the pane explains which reducer gets "rose"', async ({ page }) => {
  await open(page, '#/mapreduce/mapreduce-word-count/293')
  await why.open(page).click()
  await why.valuesTab(page).click()
  await why.value(page, 'rose').click()
  await expect(why.pane(page)).toContainText(whyAnswers.reducerOfRose)
})

test.describe('on a phone', () => {
  test.use({ hasTouch: true, viewport: { width: 390, height: 844 } })

  test('a tap defines "stale", and another tap explains why this get is stale', async ({ page }) => {
    await open(page, '#/quorum/quorum-stale-read/34')
    await why.staleVerdict(common.narration(page)).tap()
    await expect(page.getByRole('note')).toContainText(quorumGlossary['stale|stale read'])
    await why.explainTerm(page).tap()
    const missed = explain(await modelOf('quorum-stale-read'), traceCauses, 34).find(({ kind }) => kind === 'missed')
    await expect(why.pane(page)).toContainText(sentenceToText(missed.sentence))
    await why.termsTab(page).tap()
    await expect(why.pane(page).getByRole('term').first()).toHaveText(whyAnswers.staleTerm)
  })
})
