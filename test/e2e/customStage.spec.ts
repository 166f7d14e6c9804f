import { readFileSync } from 'node:fs'
import type { Page } from '@playwright/test'
import { modelChecker } from './locators/analysis.ts'
import { common } from './locators/common.ts'
import { customStage } from './locators/customStage.ts'
import { protocolEditor } from './locators/protocolEditor.ts'
import { TABLE_VIEW } from './locators/topics.ts'
import { expect, open, showPanel, test } from './support/fixtures.ts'
import { clickMoreAction, setLayer } from './support/stageMenus.ts'

test.use({ preferences: { sidePanel: 'State' }, contextOptions: { reducedMotion: 'reduce' } })

const NOTE = `<img src=x> ${'long '.repeat(60)}end`
const SOURCE = `export default {
  nodes: ['A', 'B'],
  init: () => ({ total: 0, cache: 0, note: '${NOTE}' }),
  durable: ['total'],
  onStart(state, ctx) { ctx.setTimer('tick', 500) },
  commands: { add: { nodes: ['A'], run(state) { state.total++; state.cache++ } } },
  invariants: { AtMostOne: (all) => all[0].total <= 1 },
}`

async function openProtocol(page: Page, source = SOURCE) {
  await open(page, '#/custom/custom-paxos/0')
  const scenario = {
    schema: 'clusterscope/1',
    lab: 'custom',
    title: 'Counter',
    config: { source },
    actions: [],
  }
  const file = { name: 'counter.json', mimeType: 'application/json', buffer: Buffer.from(JSON.stringify(scenario)) }
  await page.locator('input[type="file"]').first().setInputFiles(file)
  await expect(customStage.field(page, 'A', 'total')).toBeVisible()
}

test('commands, faults and a violated invariant appear in the figure', async ({ page }) => {
  await openProtocol(page)
  const [card, total] = [customStage.card(page, 'A'), customStage.field(page, 'A', 'total')]

  await test.step('a timer that a handler sets is on the card', async () => {
    await page.keyboard.press('ArrowRight')
    await expect(card.locator('[data-timer="tick"]')).toContainText('500 ms')
  })

  await test.step('a command’s button changes the state, and the card shows the old and the new value', async () => {
    await customStage.commandButton(page, 'Add').click()
    await expect(total.locator('[data-value-is=old]')).toHaveText('0')
    await expect(total.locator('[data-value-is=new]')).toHaveText('1')
    await expect(page.locator('[data-violated-invariants]')).toHaveCount(0)
  })

  await test.step('the command in the node’s menu violates the invariant', async () => {
    await card.click({ button: 'right' })
    await customStage.commandItem(page, 'Add').click()
    await expect(page.locator('[data-violated-invariants]')).toContainText('AtMostOne')
  })

  await test.step('a crash keeps only the durable field', async () => {
    await customStage.crashButton(page).click()
    await customStage.submit(page).click()
    await expect(customStage.field(page, 'A', 'cache')).toContainText(customStage.lostText)
    await expect(card.locator('[data-timer]')).toHaveCount(0)
    await expect(customStage.commandButton(page, 'Add')).toBeDisabled()
    await card.click({ button: 'right' })
    await customStage.recoverItem(page).click()
    await expect(customStage.field(page, 'A', 'cache').locator('text').last()).toHaveText('0')
    await expect(total.locator('text').last()).toHaveText('2')
  })

  await test.step('a partition is drawn between the nodes', async () => {
    await clickMoreAction(page, customStage.partitionButton(page))
    await customStage.submit(page).click()
    await expect(page.locator('[data-figure] [data-cut]')).toBeAttached()
  })
})

test('a long value stays text, is shortened on the card, and is whole in the table view', async ({ page }) => {
  await openProtocol(page)
  const note = customStage.field(page, 'A', 'note')
  await expect(note.locator('text').last()).toHaveText(/…$/)
  await expect(note.locator('title')).toContainText(NOTE)
  await setLayer(page, TABLE_VIEW)
  await expect(page.locator('td[data-field=note]').first()).toContainText(NOTE)
  await expect(page.locator('main img')).toHaveCount(0)
})

test('switching off FIFO channels edits the scenario', async ({ page }) => {
  await open(page, '#/custom/custom-snapshot/0')
  await common.settings(page).click()
  await expect(customStage.fifo(page)).toHaveValue('on')
  await customStage.fifo(page).selectOption('off')
  await expect(common.editedBadge(page)).toBeVisible()
  await expect(customStage.fifo(page)).toHaveValue('off')
})

test('a view colors the values in the sentence and the figure, and the Code panel shows pseudocode', async ({
  page,
}) => {
  await open(page, '#/custom/custom-paxos/0/x/key-steps')
  await showPanel(page, 'Code')
  for (let keyStep = 0; keyStep < 6; keyStep++) await page.keyboard.press('ArrowRight')
  const proposal = customStage.field(page, 'P2', 'Proposal')
  await expect(proposal.locator('[data-value-is]')).toHaveText(['blue', 'red'])
  await expect(common.narration(page).locator('[data-value-chip]')).toHaveText(['blue', 'red'])
  await expect(page.locator('[data-figure] [data-outline]')).toHaveCount(1)
  await expect(page.locator('[data-listing] [aria-current]')).toHaveAttribute('data-line', 'pseudocode.adopt')
})

test('a broken view leaves the raw fields, and console.log shows in the State panel', async ({ page }) => {
  const members = "view: { node: (s) => s.a.b }, onStart(s) { console.log('<b>total</b>', s.total) },"
  await openProtocol(page, SOURCE.replace(/^ {2}onStart.*/m, members))
  await expect(page.locator('[data-view-error]')).toContainText('view.node')
  await page.keyboard.press('ArrowRight')
  await expect(page.locator('[data-console] pre')).toHaveText('<b>total</b> 0')
})

test('one search checks the invariants and end conditions, and a deadlock replays', async ({ page }) => {
  const source = readFileSync('test/cases/protocols/deadlock.js', 'utf8').replace(
    '  invariants:',
    "  eventually: { Done: (all) => all.every((s) => s.mode === 'done') },\n$&",
  )
  await open(page, '#/custom/custom-new')
  await protocolEditor
    .fileInput(page)
    .setInputFiles({ name: 'lock.js', mimeType: 'text/javascript', buffer: Buffer.from(source) })
  await expect(customStage.card(page, 'C')).toBeVisible()
  await protocolEditor.check(page).click()
  await expect(page.locator('[data-counterexample-conclusion]')).toContainText(/Done.*waiting/)
  await modelChecker.replay(page).click()
  await expect(page.locator('[data-branch]').first()).toHaveAttribute('data-branch', '1')
  await expect(page.locator('[data-run-verdict]')).toContainText('Done')
  await page.locator('[data-back-to-lesson]').click()
  await expect(page.locator('[data-branch]').first()).toHaveAttribute('data-branch', '0')
  await expect(customStage.card(page, 'C')).toBeVisible()
})
