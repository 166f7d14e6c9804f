import { describeAllowedChallengeActions } from '../../src/narration/challengeMoves.ts'
import { common } from './locators/common.ts'
import { challenge } from './locators/exercises.ts'
import { actions } from './locators/manualActions.ts'
import { expectNoViolations } from './support/accessibility.ts'
import { expect, open, test, waitForPaint } from './support/fixtures.ts'
import { openFromTopicPage } from './support/header.ts'
import { modelOf } from './support/model.ts'
import { clickMoreAction } from './support/stageMenus.ts'
import { expectStep } from './support/stepping.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

test('the first challenge is played by keyboard: a failed attempt, hints, and a solution', async ({ page }) => {
  await open(page, '#/chord/chord-join-50')
  const { scenario, protocol, recording } = await modelOf('chord-challenge-unheard')
  const messageAt = (step: number) => protocol.label(recording.inFlightAt(step)[0].message)
  const allowed = describeAllowedChallengeActions(scenario.allowed)
  await openFromTopicPage(page, '/chord/chord-challenge-unheard')
  const pane = challenge.pane(page)
  await expect(pane.getByRole('heading', { level: 2 })).toHaveText(scenario.goal.says)
  await expect(pane).toContainText(allowed)
  await expect(challenge.pendingCondition(pane.getByRole('listitem'))).toBeVisible()

  const drop = async (label: string) => {
    await challenge.message(pane, label).press('Enter')
    await common.dropItem(page).press('Enter')
  }
  for (let i = 0; i < 10; i++) await page.keyboard.press('ArrowRight')
  await expectStep(page, 10)
  await drop(messageAt(10))
  await expect(challenge.failed(pane.getByRole('status'))).toBeVisible()
  await expectNoViolations(page, 'a challenge that is not solved')

  // Other actions are rejected, and the page lists the allowed ones.
  await clickMoreAction(page, actions.maintain(page))
  await expect(page.getByRole('article')).toContainText(allowed)

  // The closed menu returns the focus to its button in a timer, which could divert the next key press.
  await waitForPaint(page)
  await challenge.hint(pane).press('Enter')
  await challenge.nextHint(pane).press('Enter')
  await expect(pane).toContainText(scenario.hints[1])

  await challenge.tryAgain(pane).press('Enter')
  await expectStep(page, 0)
  for (let i = 0; i < 6; i++) await page.keyboard.press('ArrowRight')
  await drop(messageAt(6))
  await expect(challenge.solvedInOneMove(pane.getByRole('status'))).toBeVisible()
  await expect(challenge.attempt(pane, 1, messageAt(10), 0)).toBeVisible()
  await expect(challenge.attempt(pane, 2, messageAt(6), 1)).toBeVisible()
})

test('a solution is shown on request, but only after a first attempt', async ({ page }) => {
  await open(page, '#/quorum/quorum-challenge-new-then-old/8')
  const pane = challenge.pane(page)
  const solution = challenge.showSolution(pane)
  await expect(solution).toBeHidden()
  await challenge.messageBetween(pane, 'alice', 'N2').click()
  await common.dropItem(page).click()
  await solution.click()
  await expect(challenge.shownSolution(pane.getByRole('status'), 2)).toBeVisible()
})
