import { common } from './locators/common.ts'
import { raft } from './locators/raft.ts'
import { expectNoViolations } from './support/accessibility.ts'
import { expect, open, showPanel, test } from './support/fixtures.ts'
import { expectNarration, modelOf } from './support/model.ts'
import { clickMoreAction } from './support/stageMenus.ts'

test.use({ preferences: { sidePanel: 'State' }, contextOptions: { reducedMotion: 'reduce' } })

test('Raft, §5.2: a candidate with a majority of the votes becomes the leader', async ({ page }) => {
  const model = await modelOf('raft-election')
  const elected = model.recording.steps.find(({ milestone }) => milestone?.kind === 'becomeLeader')
  const countShadedRows = () =>
    page
      .locator(`[data-count=${elected.node}] [data-rows]:has(rect)`)
      .evaluateAll((bands) => bands.reduce((rows, band) => rows + Number(band.dataset.rows), 0))
  await open(page, `#/raft/raft-election/${elected.index - 1}`)
  await expect(raft.server(page, elected.node)).toHaveAttribute('data-role', 'candidate')
  await expect(page.locator(`[data-count=${elected.node}]`)).toContainText(/^2\D+5/)
  expect(await countShadedRows()).toBe(2)
  await page.keyboard.press('ArrowRight')
  await expectNarration(page, model, elected.index)
  await expect(page.locator(`[data-count=${elected.node}]`)).toContainText(/^3\D+5/)
  expect(await countShadedRows()).toBe(3)
  await expect(raft.server(page, elected.node)).toHaveAttribute('data-role', 'leader')
  await expect(page.locator('svg [data-role="leader"]')).toHaveCount(1)
})

test('manual actions on servers, timers, rules and partitions', async ({ page }) => {
  await page.setViewportSize({ width: 1024, height: 768 })
  await open(page, '#/raft/raft-request/8')
  const server = raft.server(page, 'S1')

  await test.step('the state pane fits a small screen', async () => {
    await expect
      .poll(() => page.locator('[data-pane=State]').evaluate((pane) => pane.scrollHeight - pane.clientHeight))
      .toBe(0)
  })

  await test.step('toolbar and menu: a paused leader resumes as the leader, a restarted one as a follower', async () => {
    const useToolbar = async (action) => {
      await raft.serverButton(page, action).click()
      await raft.serverSubmit(page, action).click()
    }
    const useMenu = async (action) => {
      await server.click({ button: 'right' })
      await raft.serverItem(page, action).click()
    }
    for (const [perform, action, role] of [
      [useMenu, 'pause', 'stopped'],
      [useMenu, 'resume', 'leader'],
      [useMenu, 'restart', 'follower'],
      [useMenu, 'timeout', 'candidate'],
      [useToolbar, 'crash', 'crashed'],
      [useMenu, 'recover', 'follower'],
    ] as const) {
      await perform(action)
      await expect(server).toHaveAttribute('data-role', role)
    }
  })

  await test.step('timers are frozen and unfrozen', async () => {
    await page.setViewportSize({ width: 1440, height: 900 })
    for (const [item, notes] of [
      [raft.holdItem, 1],
      [raft.releaseItem, 0],
    ] as const) {
      await clickMoreAction(page, item(page))
      await expect(raft.timersHeldNote(page)).toHaveCount(notes)
    }
  })

  await test.step('§5.3: a leader without a majority commits nothing, and disabling a rule keeps the step', async () => {
    await open(page, '#/raft/raft-minority/38')
    await expect(page.locator('[data-log=S1] [data-entry=open]')).toContainText('x=7')
    await expect(page.locator('[data-count=S1]')).toContainText(/^2\D+5/)
    await expect(page.locator('[data-log=S5] [data-entry=committed]').last()).toContainText('x=9')
    await showPanel(page, 'Checks')
    await raft.ownTermRule(page).click()
    await expect(raft.ownTermRule(page)).not.toBeChecked()
    await expect(page.locator('[data-cut]')).toHaveCount(1)
    await raft.heal(page).click()
    await expect(page.locator('[data-cut]')).toHaveCount(0)
  })
})

test('Raft, §5.2: without one vote per term, the counterexample violates election safety', async ({ page }) => {
  const { protocol, scenario } = await modelOf('raft-request')
  const rule = protocol
    .listing(scenario)
    .flatMap(({ lines }) => lines)
    .find(({ id }) => id === 'vote.once')
  const property = protocol.suite.properties.find(({ name }) => name === 'ElectionSafety')
  await open(page, '#/raft/raft-request/0')
  await showPanel(page, 'Checks')
  await raft.ownTermRule(page).click()
  await raft.checkWithoutOneVote(page).click()
  await expect(raft.ownTermRule(page)).toBeChecked()
  await expect(raft.oneVoteRule(page)).not.toBeChecked()
  await expect(common.narration(page)).toContainText(rule.text.slice(0, 10))
  await raft.openCounterexample(page).click()
  await expect(page.locator('svg [data-role="candidate"]')).toHaveCount(1)
  await raft.nextCounterexampleStep(page).click()
  await expect(raft.counterexample(page).getByRole('listitem').nth(1)).toHaveAttribute('aria-current', 'step')
  await page.keyboard.press('End')
  // The evidence names the two servers that won the same term.
  await expect(page.locator('[data-conclusion]')).toContainText(new RegExp(`${property.label}.*S\\d.*S\\d`))
  await expectNoViolations(page, 'a disabled rule')
})
