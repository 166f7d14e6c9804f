import type { Page } from '@playwright/test'
import { historyOperationsOfKey } from '../../src/labs/quorum/history/historyOperations.ts'
import { describeOperationInHistory, explainHistoryViolation } from '../../src/labs/quorum/history/historyText.ts'
import { common } from './locators/common.ts'
import { historyPane, quorum, showSizes } from './locators/quorum.ts'
import { enterPresenterMode, expect, open, showInvariants, test } from './support/fixtures.ts'
import { expectNarration, modelOf } from './support/model.ts'
import { expectStep } from './support/stepping.ts'

// Without motion, a step shows its final state at once.
test.use({ preferences: { sidePanel: 'State' }, contextOptions: { reducedMotion: 'reduce' } })

const { region, verdict, operation } = historyPane
const historyTab = (page: Page) => quorum.historyTab(common.sidebarTabs(page))

/** The ids of the operations in `quorum-new-then-old` and `quorum-write-back`. */
const [WRITER, ALICE, BOB] = [1, 2, 3]

test('a violated invariant opens the history at the step that is not linearizable', async ({ page }) => {
  const model = await modelOf('quorum-new-then-old')
  const violatedAt = model.stepOf('getOk()')
  const operations = historyOperationsOfKey(model.recording, 'x')
  await open(page, '#/quorum/quorum-new-then-old/3')
  await expect(historyTab(page)).toHaveAttribute('aria-pressed', 'false')
  await showInvariants(page)
  await quorum.invariant(page, 'Linearizable').click()
  await expectStep(page, violatedAt)
  await expect(historyTab(page)).toHaveAttribute('aria-pressed', 'true')
  await expect(verdict(page)).toHaveAttribute('data-linearizable', 'false')
  await expect(historyPane.stepLink(verdict(page), violatedAt)).toBeVisible()
  await expect(verdict(page)).toContainText(explainHistoryViolation([WRITER, ALICE, BOB], operations))
  await expect(region(page).locator('[data-violates]')).toHaveCount(3)
  await expect(operation(page, BOB)).toHaveAccessibleName(historyPane.violatingName)
  await showSizes(page)
  await expect(quorum.guarantee(page)).toContainText('2 + 2 > 3')
  await historyTab(page).click()

  await page.keyboard.press('ArrowLeft')
  await expect(verdict(page)).toHaveAttribute('data-linearizable', 'true')
  await expect(operation(page, BOB)).toHaveAccessibleName(
    describeOperationInHistory(operations[BOB - 1], 'pending', model.recording),
  )
  await page.keyboard.press('Home')
  await expect(historyPane.emptyVerdict(verdict(page))).toBeVisible()
})

test('operations: their messages, their order, their keys, and scrolling', async ({ page }) => {
  await test.step('an operation highlights its messages in Messages', async () => {
    await open(page, '#/quorum/quorum-new-then-old/14')
    await historyTab(page).click()
    await common.panelToggle(page, 'Messages').click()
    await operation(page, BOB).hover()
    const lines = page.locator('[data-arrow][data-highlighted]')
    await expect(lines).toHaveCount(4)
    const ids = await lines.evaluateAll((all) => all.map((item) => (item as SVGElement).dataset.arrow))
    await historyTab(page).hover()
    await expect(lines).toHaveCount(0)
    // The keyboard highlights and lists the same messages.
    await operation(page, WRITER).press('ArrowUp')
    await expect(operation(page, BOB)).toBeFocused()
    await expect(lines).toHaveCount(4)
    await page.keyboard.press('Enter')
    await expect(operation(page, BOB)).toHaveAttribute('aria-pressed', 'true')
    const listed = region(page).locator('[data-listed]')
    expect(await listed.evaluateAll((all) => all.map((item) => (item as HTMLElement).dataset.listed))).toEqual(ids)
  })

  await test.step('a message links to the steps at which it is sent and arrives', async () => {
    const model = await modelOf('quorum-new-then-old')
    const { id, sentStep, endStep } = model.recording.messages.find(({ from, to }) => from === 'N3' && to === 'bob')
    const answer = region(page).locator(`[data-listed="${id}"]`)
    for (const step of [sentStep, endStep]) {
      await historyPane.stepLink(answer, step).click()
      await expectNarration(page, model, step)
    }
  })

  await test.step('with write-back, each operation has its position in the order', async () => {
    await open(page, `#/quorum/quorum-write-back/${(await modelOf('quorum-write-back')).lastStep}`)
    await historyTab(page).click()
    await expect(verdict(page)).toHaveAttribute('data-linearizable', 'true')
    for (const id of [WRITER, ALICE, BOB])
      await expect(operation(page, id)).toHaveAccessibleName(historyPane.orderedName(id))
  })

  await test.step('each key has its own history', async () => {
    await open(page, `#/quorum/quorum-merkle/${(await modelOf('quorum-merkle')).lastStep}`)
    await historyTab(page).click()
    const keys = historyPane.keys(page)
    await expect(keys).toHaveText(['apple', 'beet', 'corn', 'dill', 'egg', 'fig', 'grape', 'ham'])
    await keys.filter({ hasText: 'corn' }).click()
    await expect(operation(page, 3)).toBeVisible()
    await expect(region(page).locator('[data-operation]')).toHaveCount(1)
  })

  await test.step('a long history scrolls to the current step', async () => {
    // At the last step, 69, the summary takes the top of the sidebar.
    await open(page, '#/quorum/quorum-overlap/68')
    await historyTab(page).click()
    await expect(operation(page, 12)).toBeInViewport({ ratio: 0.9 })
    await page.keyboard.press('Home')
    await expect(operation(page, 1)).toBeInViewport({ ratio: 0.9 })
  })

  await test.step('with many clients, the current operation is visible', async () => {
    const clients = Array.from({ length: 14 }, (_, i) => `c${i}`)
    const document = {
      schema: 'clusterscope/1',
      lab: 'quorum',
      title: 'Many clients',
      config: { nodes: ['N1', 'N2', 'N3'], n: 3, w: 2, r: 2 },
      actions: clients.map((client) => ({ do: 'put', client, key: 'x', value: `by ${client}` })),
    }
    await page.locator('input[type=file]').setInputFiles({
      name: 'clients.json',
      mimeType: 'application/json',
      buffer: Buffer.from(JSON.stringify(document)),
    })
    await expect(quorum.scenarioMenu(page, document.title)).toBeVisible()
    await historyTab(page).click()
    await page.keyboard.press('End')
    await expect(operation(page, clients.length)).toBeInViewport()
  })
})

test('the history has enough space in presenter mode and on a small screen', async ({ page }) => {
  await test.step('presenter mode shows the history, the pseudocode or the staleness pane beside the figure', async () => {
    await open(page, '#/quorum/quorum-stale-read/55')
    await enterPresenterMode(page)
    await page.keyboard.press('/')
    await page.getByRole('combobox').fill(quorum.showHistoryCommand)
    await page.keyboard.press('Enter')
    // The box of the label is one pixel higher than the drawn text.
    await expect(operation(page, 1)).toBeInViewport({ ratio: 0.95 })
    await expect(common.pseudocode(page)).toBeHidden()
    await page.keyboard.press('c')
    await expect(common.pseudocode(page)).toBeVisible()
    await expect(region(page)).toBeHidden()
    await page.keyboard.press('/')
    await page.getByRole('combobox').fill(quorum.showOddsCommand)
    await page.keyboard.press('Enter')
    await expect(quorum.odds(page)).toBeVisible()
    await page.keyboard.press('Escape')
    await expect(common.labNavigation(page)).toBeVisible()
  })

  await test.step('at 1280 x 720, the tabbed panes keep 150 px, and every invariant can be scrolled into view', async () => {
    await page.setViewportSize({ width: 1280, height: 720 })
    await open(page, '#/quorum/quorum-new-then-old/20')
    await historyTab(page).click()
    const pane = await region(page).locator('..').boundingBox()
    expect(pane?.height).toBeGreaterThanOrEqual(150)
    await showInvariants(page)
    const invariants = await page.locator('[data-property]').all()
    expect(invariants).not.toEqual([])
    for (const invariant of invariants) {
      await invariant.scrollIntoViewIfNeeded()
      await expect(invariant).toBeInViewport({ ratio: 0.99 })
    }
  })
})
