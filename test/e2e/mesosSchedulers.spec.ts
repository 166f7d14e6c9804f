import { runSchedulerWorkload, SCHEDULER_ARCHITECTURES } from '../../src/experiments/mesos/runScheduler.ts'
import { explainSchedulerWorkload, narrateSchedulerRuns } from '../../src/labs/mesos/pages/schedulers/narration.ts'
import { design, comparison as ui } from './locators/mesos.ts'
import { expect, open, test } from './support/fixtures.ts'
import { openFromTopicPage } from './support/header.ts'
import { plainNarration } from './support/model.ts'

const outcomeFor = (scheduler, load) => runSchedulerWorkload(scheduler, { load, nodes: 8, seed: 1 })
const architecturesOn = (load) => SCHEDULER_ARCHITECTURES.map((scheduler) => outcomeFor(scheduler, load))

async function expectResults(row, { figures }) {
  await expect(ui.figure(row, 'utilization')).toHaveText(new RegExp(`^${Math.round(figures.utilization * 100)}\\D`))
  await expect(ui.figure(row, 'makespan')).toHaveText(new RegExp(`^${figures.makespan_s}\\D`))
}

test('M1, M2, M5 and M6 (CS162 slides 48 to 57): one playhead controls four architectures', async ({ page }) => {
  const outcomes = architecturesOn('bursts')

  await test.step('the page opens from the scenario menu and steps by keyboard', async () => {
    await open(page, '#/mesos/mesos-two-frameworks')
    await openFromTopicPage(page, '/mesos/four')
    await expect(page.locator('[data-seconds="0"][data-computed]')).toBeVisible()
    await expect(ui.figure(ui.row(page, 'static'), 'wait')).toHaveText('8')
    // Go to the second burst, then to the moment at which static partitioning wastes the most resources.
    await page.keyboard.press(']')
    await expect(page.locator('[data-seconds="8"]')).toBeVisible()
    await page.keyboard.press('ArrowRight')
    await page.keyboard.press('ArrowRight')
    await expect(plainNarration(page)).toHaveText(narrateSchedulerRuns(outcomes, 10e6))
    await expect(ui.figure(ui.row(page, 'sharedState'), 'conflicts')).toHaveText('5')
    for (const outcome of outcomes) await expectResults(ui.row(page, outcome.scheduler), outcome)
  })

  await test.step('playback runs to the end and stops', async () => {
    await ui.time(page).fill('32')
    await ui.play(page).click()
    await expect(plainNarration(page)).toHaveText(narrateSchedulerRuns(outcomes, 33e6))
    await expect(ui.play(page)).toBeVisible()
  })

  await test.step('the page explains a workload on which resource offers perform worse, and a run opens in the lab', async () => {
    const why = page.getByText(explainSchedulerWorkload(architecturesOn('slow')))
    await ui.load(page).selectOption('slow')
    await expect(why).toBeVisible()
    // The page writes its URL with a delay, and Back restores only a written URL.
    await expect(page).toHaveURL(/slow/)
    await ui.row(page, 'mesos').getByRole('link').click()
    await expect(page.locator('main')).toHaveAttribute('data-lab', 'mesos')
    await page.goBack()
    await expect(why).toBeVisible()
  })
})

test('M4 (CS162 slide 52): the page compares long and short tasks, and a run opens in the lab', async ({ page }) => {
  const outcomes = ['coarse', 'fine'].map((load) => outcomeFor('mesos', load))
  await open(page, '#/mesos/grain')
  for (const outcome of outcomes) await expectResults(ui.grainRow(page, outcome.load), outcome)
  await page.keyboard.press('End')
  await expect(plainNarration(page)).toHaveText(narrateSchedulerRuns(outcomes, 201e6))
  await ui.grainRow(page, 'fine').getByRole('link').click()
  await expect(page.locator('main')).toHaveAttribute('data-lab', 'mesos')
})

test('the page on the design of Mesos follows its settings and keeps them in the URL', async ({ page }) => {
  await open(page, '#/mesos/design')
  await expect(plainNarration(page)).toContainText(/\b20\b/)
  await design.time(page).fill('60')
  await expect(plainNarration(page)).toContainText(/\b12\b/)

  await design.figureMenu(page).selectOption('offers-vs-static')
  await ui.load(page).selectOption('slow')
  await expect(page).toHaveURL(/load=slow/)
  await page.reload()
  const makespan = `${outcomeFor('mesos', 'slow').figures.makespan_s} s`
  await expect(design.figure(page, 'offers-vs-static')).toContainText(makespan)
  await design.tableView(page).check()
  await expect(page.getByRole('cell', { name: makespan, exact: true })).toBeVisible()
})
