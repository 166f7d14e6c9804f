import type { Page } from '@playwright/test'
import { common } from './locators/common.ts'
import { customStage } from './locators/customStage.ts'
import { expect, open, test } from './support/fixtures.ts'
import { clickMoreAction, setViewOption } from './support/stageMenus.ts'

test.use({ preferences: { sidePanel: 'State', showsMessages: true }, contextOptions: { reducedMotion: 'reduce' } })

const NOTE = `<img src=x> ${'long '.repeat(60)}end`
const SOURCE = `export default {
  nodes: ['A', 'B'],
  init: () => ({ total: 0, cache: 0, note: '${NOTE}' }),
  durable: ['total'],
  onStart(state, ctx) { ctx.setTimer('tick', 500) },
  commands: { add: { nodes: ['A'], run(state) { state.total++; state.cache++ } } },
  invariants: { AtMostOne: (all) => all[0].total <= 1 },
}`

async function openProtocol(page: Page) {
  await open(page, '#/custom/custom-paxos/0')
  const scenario = {
    schema: 'clusterscope/1',
    lab: 'custom',
    title: 'Counter',
    config: { source: SOURCE },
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
  await setViewOption(page, common.tableViewToggle(page))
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
