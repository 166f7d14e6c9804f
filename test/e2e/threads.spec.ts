import { narrateStepAsText } from '../../src/narration/stepSentence.ts'
import { formatThreadsOutcome } from '../../src/narration/threads/outcomeText.ts'
import { common } from './locators/common.ts'
import { threads as ui } from './locators/threads.ts'
import { expect, open, test } from './support/fixtures.ts'
import { changeSettings } from './support/header.ts'
import { modelOf, modelOfDocument, plainNarration } from './support/model.ts'
import { clickMoreAction } from './support/stageMenus.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

async function runThreads(page, names) {
  for (const name of names) await ui.runThread(page, name).click()
}

/** Returns the model of a built-in scenario in which only these threads run, in this order. */
async function modelWithOrder(name: string, order: string[]) {
  const { schema, lab, title, config } = (await modelOf(name)).scenario
  const actions = order.map((node) => ({ do: 'run', node }))
  return modelOfDocument({ schema, lab, title, config: { ...config, scheduler: 'hand' }, actions })
}

const lastLineOf = ({ recording, protocol }) => narrateStepAsText(recording.steps.at(-1), protocol)

/** Matches the heading of a result: its symbol, the counter's final value, and its number of interleavings. */
const heading = (sign: string, value: number, count: number) =>
  new RegExp(`^${sign} ${formatThreadsOutcome({ kind: 'counter', count: value })}\\D+${count}\\b`)

test('K8: a student schedules two threads manually, opens a listed interleaving, and adds the lock', async ({
  page,
}) => {
  await open(page, '#/threads/threads-counter')
  await clickMoreAction(page, ui.showAllInterleavings(page))
  const headings = ui.results(page).locator('p')
  await expect(headings).toHaveText([heading('✓', 2, 2), heading('✕', 1, 18)])
  await runThreads(page, 'BBBAAA')
  await expect(page.locator('[data-shared="counter"] text').first()).toHaveText('2')
  await ui.interleaving(page, ['B read', 'A read', 'A add', 'A write', 'B add', 'B write']).click()
  await page.keyboard.press('End')
  await expect(common.narration(page)).toContainText(/\b1\b.*\b2\b/)
  await expect(page.locator('[data-shared="counter"] text').first()).toHaveText('1')
  await changeSettings(page, () => ui.variant(page).selectOption('lock'))
  await expect(headings).toHaveText([heading('✓', 2, 10)])
})

test('K8: the deadlock challenge is solved in four choices, and the wait-for cycle is drawn', async ({ page }) => {
  const order = ['P2', 'P1', 'P1', 'P2']
  const model = await modelWithOrder('threads-challenge-deadlock', order)
  await open(page, '#/threads/threads-challenge-deadlock')
  await runThreads(page, order)
  await expect(plainNarration(page)).toContainText(lastLineOf(model))
  await expect(page.locator('[data-waits]')).toHaveCount(2)
  await expect(ui.solvedMessage(page)).toBeVisible()
})

test('K8: with manual scheduling, a sent message arrives before the next turn', async ({ page }) => {
  const order = ['M', 'M', 'S1']
  const model = await modelWithOrder('threads-master', order)
  expect(model.recording.frame(model.lastStep).state('S1').locals).toEqual({ x: 2 })
  await open(page, '#/threads/threads-master')
  await runThreads(page, order)
  await expect(plainNarration(page)).toContainText(lastLineOf(model))
})
