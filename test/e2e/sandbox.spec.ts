import { formatJobFailure } from '../../src/protocols/mapreduce/text/failures.ts'
import { modelChecker } from './locators/analysis.ts'
import { common } from './locators/common.ts'
import { job } from './locators/mapreduce.ts'
import { expect, open, showInvariants, test } from './support/fixtures.ts'
import { openFunctions } from './support/mapreduce.ts'
import { labelOf, modelOf } from './support/model.ts'
import { pressTo } from './support/stepping.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

test('a job with user-defined functions can be model checked, and the page stays responsive while a slow function runs', async ({
  page,
}) => {
  await open(page, '#/mapreduce/mapreduce-average/0')
  const model = await modelOf('mapreduce-average')
  await showInvariants(page)
  await modelChecker.check(page, labelOf(model, 'EachSplitCountedOnce')).click()
  await expect(modelChecker.result(page)).toHaveAttribute('data-outcome', /holds|bounded/, {
    timeout: 60_000,
  })
  await modelChecker.back(page).click()

  await openFunctions(page)
  await job.mapField(page).fill("() => { let o = {}; for (let i = 0; i < 20000; i++) o = { ...o, ['k' + i]: 1 } }")
  await job.runFunctions(page).click()
  await expect(common.infoNotices(page)).toBeVisible()
  await pressTo(page, 'ArrowRight', 1)
  await expect(common.infoNotices(page)).toBeVisible()
  // On a slow machine, the time limit is reached before the work limit.
  const reasons = [
    formatJobFailure({ kind: 'functionStopped', name: 'map', line: 1, limit: 'work' }),
    formatJobFailure({ kind: 'functionStopped', name: 'map', line: null, limit: 'time' }),
  ]
  await expect(page.locator('[data-stuck]')).toContainText(new RegExp(reasons.join('|')))
})
