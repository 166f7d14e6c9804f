import { mesosDocument } from '../unit/protocols/mesos/support.ts'
import { common } from './locators/common.ts'
import { drfExercise as exercise, mesos } from './locators/mesos.ts'
import { expect, open, test, waitUntilReady } from './support/fixtures.ts'
import { paste } from './support/paste.ts'
import { setTableView } from './support/stepping.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

test('three weighted frameworks take at most 20 actions from the home page, and open as a run', async ({ page }) => {
  await open(page, '')
  const actions = [
    () => exercise.homeLink(page).click(),
    () => exercise.totalCpus(page).fill('24'),
    () => exercise.totalMemory(page).fill('48'),
    () => exercise.frameworks(page).fill('A: 1 CPU, 6 GB\nB: 3 CPU, 1 GB\nC: 2 CPU, 4 GB, 2x'),
  ]
  for (const action of actions) await action()
  await expect(exercise.taskCounts(page)).toHaveText(['3', '3', '6'])
  await expect(exercise.picks(page)).toHaveText('ABCCCABCCCAB'.split(''))

  await exercise.stepThrough(page).click()
  await expect(exercise.firstRound(page)).toBeVisible()
  await expect(page.locator('main[data-recording=false]')).toBeVisible()
  await page.keyboard.press('End')
  await expect(exercise.finalKeyStep(page)).toContainText(/3\D+3\D+6/)
})

test('an invalid entry is named, and the last answer stays', async ({ page }) => {
  await open(page, '#/mesos/exercise')
  await exercise.frameworks(page).fill('A\t1\t4\nB\tthree\t1')
  await expect(exercise.frameworks(page)).toHaveAccessibleDescription(/B.*three/)
  await expect(exercise.taskCounts(page)).toHaveText(['3', '2'])
})

test('a pasted table follows its header, and a missing amount is not invented', async ({ page }) => {
  await open(page, '#/mesos/exercise')
  await paste(exercise.frameworks(page), 'Name;RAM (GB);CPU\r\nX;4;1,5\r\nY;1;3\r\n')
  await expect(exercise.holdings(page, 'X')).toContainText(exercise.resources(3, 8))
  await paste(exercise.frameworks(page), 'P\t2\nQ\t3')
  await expect(exercise.frameworks(page)).toHaveAccessibleDescription(/\bP\b/)
})

test('the summary offers to register together if the first framework got everything', async ({ page }) => {
  const frameworks = ['A', 'B'].map((name) => ({ name, tasks: [{ cpus: 1, mem_gb: 1, duration_s: 900, count: 20 }] }))
  const scenario = mesosDocument({ agents: { count: 10, cpus: 1, mem_gb: 1 }, frameworks }, [], { until_ms: 30_000 })
  await open(page, '#/mesos/mesos-drf')
  const buffer = Buffer.from(JSON.stringify(scenario))
  await page.locator('input[type=file]').setInputFiles({ name: 'two.json', mimeType: 'application/json', buffer })
  await expect(mesos.node(page, 'S10')).toBeVisible()
  await expect(page.locator('main[data-recording=false]')).toBeVisible()
  await waitUntilReady(page)
  await page.keyboard.press('End')
  await mesos.registerTogether(page).click()
  for (const { name } of frameworks) await expect(mesos.node(page, name)).toContainText('50%')
  await common.settings(page).click()
  await expect(mesos.registration(page)).toHaveValue('together')
})

test('Settings changes the resources of one agent', async ({ page }) => {
  await open(page, '#/mesos/mesos-two-frameworks/26')
  await setTableView(page)
  await common.settings(page).click()
  await mesos.agentsField(page).fill('S1: 8 CPU, 8 GB\nS2: 12 CPU, 16 GB\nS3: 16 CPU, 16 GB')
  await mesos.applySystem(page).click()
  await expect(mesos.row(page, 'S2')).toContainText('12 CPU')
  await expect(mesos.row(page, 'S1')).toContainText('8 CPU')
})
