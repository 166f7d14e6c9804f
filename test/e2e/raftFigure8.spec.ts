import { buildRaftFigure8Panel } from '../../src/labs/raft/pages/figure-8/panelModel.ts'
import { RAFT_FIGURE8_SCENARIO_NAMES, recordRaftFigure8Runs } from '../../src/labs/raft/pages/figure-8/runs.ts'
import { describeFigure8EndingResult, describeFigure8EntryStatus } from '../../src/labs/raft/pages/figure-8/text.ts'
import { common } from './locators/common.ts'
import { figure8 } from './locators/raft.ts'
import { expectNoViolations } from './support/accessibility.ts'
import { expect, open, test } from './support/fixtures.ts'
import { modelOf } from './support/model.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

test('Raft, figure 8: without the own-term rule, part (d) loses a committed entry', async ({ page }) => {
  const models = await Promise.all(RAFT_FIGURE8_SCENARIO_NAMES.map(modelOf))
  const stories = recordRaftFigure8Runs(models.map(({ scenario }) => scenario))
  await open(page, '#/raft/figure-8')

  await test.step('each outcome links to its run, in which the leader of (c) commits or does not', async () => {
    for (const [i, run] of ['raft-figure-8/', 'raft-figure-8-kept/', 'raft-figure-8-lost/', '~'].entries()) {
      await figure8.outcomes(page).getByRole('link').nth(i).click()
      await expect(page).toHaveURL(new RegExp(`#/raft/${run}`))
      await expect(page.locator('[data-log=S1] [data-entry]').nth(1)).toHaveAttribute(
        'data-entry',
        i < 2 ? 'open' : 'committed',
      )
      await page.goBack()
    }
  })

  await test.step('the narration, the URL and the table view follow the part and the rule', async () => {
    await page.locator('[data-panel=c] button').click()
    await expect(page).toHaveURL(/part=c&line=in$/)
    await page.keyboard.press('ArrowRight')
    await expect(common.narration(page)).toContainText(describeFigure8EndingResult(stories.in, 'd'))
    await figure8.withoutRule(page).click()
    await expect(common.narration(page)).toContainText(describeFigure8EndingResult(stories.out, 'd'))
    const { label } = models[0].protocol.suite.properties.find(({ name }) => name === 'LeaderCompleteness')
    await expect(figure8.violatedProperty(page, label)).toBeVisible()
    await expect(page).toHaveURL(/part=d&line=out$/)
    await expectNoViolations(page, 'figure 8')
    await common.tableViewToggle(page).check()
    await expect(page.getByRole('row', { name: /^d 1 3/ })).toContainText(
      describeFigure8EntryStatus(buildRaftFigure8Panel(stories.out, 'd')),
    )
  })
})
