import { formatFunctionFailureReason, formatJobFailure } from '../../src/protocols/mapreduce/text/failures.ts'
import { modelChecker } from './locators/analysis.ts'
import { job, jobEditor } from './locators/mapreduce.ts'
import { expect, open, showInvariants, test, waitUntilReady } from './support/fixtures.ts'
import { openFunctions } from './support/mapreduce.ts'
import { labelOf, modelOf } from './support/model.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

test('a job with user-defined functions can be model checked, and the page stays responsive while a slow function runs', async ({
  page,
}) => {
  await open(page, '#/mapreduce/mapreduce-average/0')
  const model = await modelOf('mapreduce-average')
  await showInvariants(page)
  await modelChecker.check(page, labelOf(model, 'EachSplitCountedOnce')).click()
  await expect(modelChecker.result(page)).toHaveAttribute('data-outcome', /holds|bounded/)
  await modelChecker.back(page).click()

  await openFunctions(page)
  await job.mapField(page).fill("() => { let o = {}; for (let i = 0; i < 20000; i++) o = { ...o, ['k' + i]: 1 } }")
  await job.runFunctions(page).click()
  await jobEditor.cancel(page).click()
  await expect(jobEditor.cancel(page)).toBeHidden()
  await job.runFunctions(page).click()
  // On a slow machine, the time limit is reached before the work limit.
  const reasons = (['work', 'time'] as const).map((limit) =>
    formatFunctionFailureReason({ kind: 'functionStopped', name: 'map', line: null, limit }),
  )
  await expect(jobEditor.error(page)).toContainText(new RegExp(reasons.join('|')))
})

test('a function that calls fetch fails in the editor', async ({ page }) => {
  await open(page, '#/mapreduce/mapreduce-pairs-combined')
  await openFunctions(page)
  await job.mapField(page).fill('() => fetch("/")')
  await job.runFunctions(page).click()
  await expect(jobEditor.error(page)).toContainText('fetch')
})

test('an endless function from a file is stopped, also when a link opens it', async ({ page }) => {
  const config = { input: { text: 'a' }, job: { map: '() => {\n  while (true) {}\n}', reduce: '() => 1' }, workers: 3 }
  const scenario = { schema: 'clusterscope/1', lab: 'mapreduce', title: 'Endless', config, actions: [{ do: 'submit' }] }
  const stuck = page.locator('[data-stuck]')
  const stopped = formatJobFailure({ kind: 'functionStopped', name: 'map', line: 1, limit: 'steps' })
  await open(page, '#/mapreduce/mapreduce-pairs-combined')
  const dataTransfer = await page.evaluateHandle((text) => {
    const transfer = new DataTransfer()
    transfer.items.add(new File([text], 'endless.json'))
    return transfer
  }, JSON.stringify(scenario))
  await page.dispatchEvent('body', 'drop', { dataTransfer })
  await expect(stuck).toContainText(stopped)
  await expect(page).not.toHaveURL(/pairs-combined/)
  await page.reload()
  await waitUntilReady(page)
  // The failure is shown at the current step, not only at the end.
  await page.keyboard.press('Home')
  await expect(stuck).toContainText(stopped)
})
