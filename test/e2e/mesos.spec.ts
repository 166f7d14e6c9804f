import type { Page } from '@playwright/test'
import { summarizeAgentUsage } from '../../src/labs/mesos/model/agentUsage.ts'
import { getActiveFrameworkStyles } from '../../src/labs/mesos/model/frameworkStyle.ts'
import { listFrameworkTaskLines } from '../../src/labs/mesos/model/taskLines.ts'
import { explainWhyFrameworkWasPicked, summarizeFrameworkRanking } from '../../src/labs/mesos/text.ts'
import { ALLOCATION_MODULES } from '../../src/protocols/mesos/allocator/modules.ts'
import { formatResourceShare, formatResourcesInWords } from '../../src/protocols/mesos/resources.ts'
import { common } from './locators/common.ts'
import { mesos as ui } from './locators/mesos.ts'
import { ownSystem } from './locators/ownSystem.ts'
import {
  enterPresenterMode,
  expect,
  expectInvariant,
  open,
  openAsUser,
  showInvariants,
  showPanel,
  showState,
  test,
  waitForPaint,
  waitUntilReady,
} from './support/fixtures.ts'
import { openSettingsFromMainMenu } from './support/header.ts'
import { expectNarration, modelOf, plainNarration } from './support/model.ts'
import { clickMoreAction } from './support/stageMenus.ts'
import { expectStep, frameOf, lastStep, pressTo, setTableView } from './support/stepping.ts'

// Without motion, a step shows its final state at once.
test.use({ preferences: { sidePanel: 'State' }, contextOptions: { reducedMotion: 'reduce' } })

const LECTURE = 'mesos-two-frameworks'

async function goToStep(page: Page, step: number) {
  await lastStep(page)
  await common.stepSlider(page).fill(String(step))
  await expectStep(page, step)
}

const goToEnd = async (page: Page) => pressTo(page, 'End', await lastStep(page))

async function selectMaster(page: Page) {
  await showState(page)
  await ui.node(page, 'master').click()
  await expect(page.locator('[data-inspected="master"]')).toBeVisible()
}

async function dragTask(page: Page, task: string, agent: string) {
  await ui.task(page, task).hover()
  await page.mouse.down()
  const to = await ui.node(page, agent).boundingBox()
  if (to === null) throw new Error(`Agent ${agent} is not drawn`)
  await page.mouse.move(to.x + to.width / 2, to.y + to.height / 2, { steps: 4 })
  await page.mouse.up()
}

/** Returns a predicate for the step in which the master receives a framework's accept message. */
const acceptFrom =
  (framework: string) =>
  ({ kind, from, input }) =>
    kind === 'message' && from === framework && input.kind === 'accept'

async function expectOffer(page: Page, framework: string, rows: [agent: string, cpus: number, mem_gb: number][]) {
  await expect(ui.ticket(page)).toHaveAttribute('data-ticket', framework)
  await expect(ui.ticket(page)).toContainText(framework)
  for (const [agent, cpus, mem_gb] of rows) {
    await expect(ui.offeredPart(page, agent)).toContainText(formatResourcesInWords({ cpus, mem_gb }))
    await expect(ui.cells(ui.bar(page, agent, 'cpus'), 'offered')).toHaveCount(cpus)
  }
}

test('M7 (CS162 slide 60): Hadoop is offered all resources, and MPI is offered the rest', async ({ page }) => {
  const model = await modelOf(LECTURE)
  await open(page, `#/mesos/${LECTURE}/${model.stepOf('offer(Hadoop)')}`)
  await expectNarration(page, model, model.stepOf('offer(Hadoop)'))
  await expectOffer(page, 'Hadoop', [
    ['S1', 8, 8],
    ['S2', 8, 16],
    ['S3', 16, 16],
  ])

  await showPanel(page, 'State', 'Shares')
  await goToStep(page, model.findStep(acceptFrom('Hadoop')))
  await expect(ui.bar(page, 'S1', 'cpus').locator('[data-segment="Hadoop task 1"]')).toHaveAttribute(
    'data-use',
    'planned',
  )
  await expect(ui.shares(page, 'Hadoop')).toContainText(
    `6/32 = ${formatResourceShare(6 / 32)}8/40 = ${formatResourceShare(8 / 40)}${formatResourceShare(0)}`,
  )

  await goToStep(page, model.stepOf('offer(MPI)'))
  await expectOffer(page, 'MPI', [
    ['S1', 6, 4],
    ['S2', 4, 12],
    ['S3', 16, 16],
  ])

  await goToStep(page, model.findStep(acceptFrom('MPI')))
  await expect(page.locator('svg [data-task-card="S1"]')).toContainText('M1')
  await expect(ui.cells(ui.bar(page, 'S1', 'cpus'), 'free')).toHaveCount(2)
  await expect(ui.cells(ui.bar(page, 'S1', 'mem_gb'), 'free')).toHaveCount(2)
  await goToEnd(page)
  await showInvariants(page)
  await expectInvariant(page, 'EveryTaskRuns', true)

  await test.step('presenter mode shows the figure with the offer ticket and the pseudocode', async () => {
    await open(page, `#/mesos/${LECTURE}/26`)
    await enterPresenterMode(page)
    await expect(ui.ticket(page)).toBeVisible()
    await page.keyboard.press('c')
    await expect(ui.ticket(page)).toBeVisible()
    await expect(page.locator('[data-line="allocate.send"]').filter({ visible: true })).toHaveCount(1)
  })
})

test('frames are the same forward, back, and by scrubbing', async ({ page }) => {
  await open(page, `#/mesos/${LECTURE}/20`)
  const frames: string[] = [await frameOf(page)]
  const steps = [20]
  for (let i = 0; i < 4; i++) {
    await page.keyboard.press('ArrowRight')
    await expect(page.locator('main')).not.toHaveAttribute('data-step', String(steps.at(-1)))
    steps.push(Number(await page.locator('main').getAttribute('data-step')))
    frames.push(await frameOf(page))
  }
  for (let i = 3; i >= 0; i--) {
    await pressTo(page, 'ArrowLeft', steps[i])
    expect(await frameOf(page), `back at step ${steps[i]}`).toBe(frames[i])
  }
  for (const i of [4, 2]) {
    await goToStep(page, steps[i])
    expect(await frameOf(page), `scrubbed to step ${steps[i]}`).toBe(frames[i])
  }
})

test('M8 and M3 (CS162 slides 61 and 49): the figure shows input files and jobs, and the table view shows jobs', async ({
  page,
}) => {
  const blue = await modelOf('mesos-blue-file')
  const file = blue.scenario.config.frameworks.find(({ name }) => name === 'Hadoop').tasks[0].job
  await open(page, `#/mesos/mesos-blue-file/${blue.stepOf('decline(Hadoop)')}`)
  await expect(ui.node(page, 'S2')).toContainText(file)
  await expect(ui.node(page, 'S1')).not.toContainText(file)

  const jobs = await modelOf('mesos-jobs-and-tasks')
  const step = jobs.findStep(({ node, input }) => node === 'S1' && input?.kind === 'runTask')
  const frame = jobs.recording.frame(step)
  await open(page, `#/mesos/mesos-jobs-and-tasks/${step}`)
  await expect(ui.node(page, 'S1')).toContainText('J1·1')
  for (const { texts } of listFrameworkTaskLines(frame, getActiveFrameworkStyles(frame).get('Hadoop'), 2))
    await expect(ui.node(page, 'Hadoop')).toContainText(texts[0])
  await setTableView(page)
  await expect(ui.jobColumn(page)).toBeVisible()
  await expect(ui.cell(page, 'Hadoop task 6', 'job')).toHaveText('job 2')
})

test('DRF (NSDI 2011, section 4.1): the offer history explains why each framework received its offer', async ({
  page,
}) => {
  const { recording } = await modelOf('mesos-drf')
  const { step } = recording.milestones.findLast(({ id }) => id === 'offer(A)')
  const [last, ...earlier] = recording.frame(step).state('master').ledger.toReversed()
  await open(page, `#/mesos/mesos-drf/${step}`)
  await selectMaster(page)
  await expect(ui.ledger(page)).toContainText(summarizeFrameworkRanking(last, 'drf'))
  await ui.ledger(page).getByRole('button').click()
  const why = ui.ledgerTable(page, 'A')
  await expect(why.getByRole('row', { name: /^A / })).toHaveText(`A${formatResourceShare(8 / 18)}12`)
  await expect(why.getByRole('columnheader').last()).toBeInViewport()
  await expect(page.getByText(explainWhyFrameworkWasPicked(last, 'drf'))).toBeInViewport()
  await expect(ui.earlierOffers(page).getByRole('listitem')).toHaveText(
    earlier.map((decision) => summarizeFrameworkRanking(decision, 'drf')),
  )

  await test.step('an earlier offer expands to show the shares at that time', async () => {
    await ui.earlierOffers(page).getByRole('button').first().press('Enter')
    await expect(ui.ledgerTable(page, 'B').locator('tbody tr')).toHaveText([
      `B${formatResourceShare(3 / 9)}11`,
      `A${formatResourceShare(8 / 18)}12`,
    ])
  })

  await test.step('shares are divided by their weights when a weight is not 1', async () => {
    await ui.node(page, 'A').click()
    await ui.increaseWeight(page).click()
    await page.keyboard.press('End')
    await selectMaster(page)
    await ui.ledger(page).getByRole('button').click()
    await expect(ui.ledgerTable(page).getByRole('row', { name: /^A / })).toContainText('/2 = ')
    await common.paneTab(page, 'Shares').click()
    await expect(ui.shares(page, 'A')).toContainText(/ \/ .* 2 = \d/)
  })
})

test('DRF reaches equal dominant shares in five key presses, and strict priority does not', async ({ page }) => {
  await openAsUser(page, '#/mesos/mesos-drf-contended')
  await expect(ui.dominantShares(page)).toHaveAttribute('data-equal', 'false')
  // While the next key step is still being recorded, several presses count as one.
  await lastStep(page)
  for (let i = 0; i < 5; i++) await page.keyboard.press('ArrowRight')
  await expect(ui.dominantShares(page)).toHaveAttribute('data-equal', 'true')
  await showPanel(page, 'State', 'Shares')
  await ui.showCharts(page).click()
  await expect(ui.usageCharts(page)).toHaveCount(2)
  await page.keyboard.press('End')
  await ui.useStrictPriority(page).click()
  await expect(page).toHaveURL(/mesos-drf-priority\/\d/)
  await page.keyboard.press('End')
  await expect(ui.dominantShares(page)).toContainText(formatResourceShare(16 / 18))
})

test('an answer that blocks MPI misses the goal, and a second try meets it', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 })
  await openAsUser(page, '#/mesos/mesos-place-tasks')
  await page.keyboard.press('ArrowRight')
  await ui.answerButton(page, 'Hadoop').click()
  await ui.placeAutomatically(page).click()
  await ui.sendAnswer(page).click()
  await expect(ui.goal(page)).toHaveAttribute('data-goal-met', 'false')
  await ui.tryAgain(page).click()
  for (const [i, agent] of ['S2', 'S1', 'S2'].entries()) await dragTask(page, `task ${i + 1}`, agent)
  await ui.sendAnswer(page).click()
  await expect(ui.goal(page)).toHaveAttribute('data-goal-met', 'true')
})

test('a quota is set in Settings, reserves resources for a framework, and can be undone', async ({ page }) => {
  const model = await modelOf(LECTURE)
  await open(page, `#/mesos/${LECTURE}`)
  await common.settings(page).click()
  await ui.quotaRole(page).selectOption('MPI')
  await expect(ui.quota(page)).toHaveValue('none')
  await ui.quota(page).selectOption({ label: formatResourcesInWords({ cpus: 16, mem_gb: 20 }) })
  await expect(page).toHaveTitle(ui.quotaTitle)
  await page.keyboard.press('Escape')
  await goToEnd(page)
  await selectMaster(page)
  await ui.ledger(page).getByRole('button').click()
  await expect(ui.rolesExplanation(page)).toBeInViewport()

  await ui.undo(page).click()
  await expect.poll(async () => (await page.title()).startsWith(model.scenario.title)).toBe(true)
  await common.settings(page).click()
  await expect(ui.quota(page)).toHaveValue('none')
  await page.keyboard.press('Escape')
  await goToStep(page, model.stepOf('offer(Hadoop)'))
  await expectNarration(page, model, model.stepOf('offer(Hadoop)'))
})

test('a user answers the offer by mouse and by keyboard', async ({ page }) => {
  const model = await modelOf('mesos-answer-yourself')
  const end = model.recording.frame(model.lastStep)
  await open(page, `#/mesos/mesos-answer-yourself/${model.lastStep}`)
  await showPanel(page, 'Code')
  await waitForPaint(page)
  await dragTask(page, 'task 1', 'S3')
  await expect(plainNarration(page)).toContainText(ui.placement('H1', 'S3'))
  await expect(ui.cells(ui.bar(page, 'S3', 'cpus'), 'planned')).toHaveCount(2)
  await expect(ui.offerReason(page)).toContainText(
    explainWhyFrameworkWasPicked(end.state('master').ledger.at(-1), 'drf'),
  )

  await ui.editAnswer(page).press('Enter')
  await ui.agentChoice(page, 'task 2').getByRole('button', { name: 'S1' }).press('Enter')
  await expect(plainNarration(page)).toContainText(`${ui.placement('H1', 'S3')}, ${ui.placement('H2', 'S1')}`)
  await page.keyboard.press('Escape')
  await ui.sendAnswer(page).press('Enter')

  await expect(common.branchMenu(page, 2, 2)).toBeVisible()
  await page.keyboard.press('End')
  await setTableView(page)
  await expect(ui.row(page, 'Hadoop task 1')).toContainText('S3')
  await expect(ui.row(page, 'Hadoop task 2')).toContainText('S1')
  await expect(ui.cell(page, 'MPI task 1', 'state')).toHaveText('finished')
})

test('a user places a task in place of an automatic framework, and declines an offer', async ({ page }) => {
  const model = await modelOf(LECTURE)
  await open(page, `#/mesos/${LECTURE}/${model.stepOf('offer(Hadoop)')}`)
  await dragTask(page, 'task 1', 'S3')
  await ui.sendAnswer(page).click()
  await expect(common.branchMenu(page, 2, 2)).toBeVisible()
  await page.keyboard.press('End')
  await setTableView(page)
  await expect(ui.row(page, 'Hadoop task 1')).toContainText('S3')
  await setTableView(page, false)

  const manual = await modelOf('mesos-answer-yourself')
  const declined = manual.withActions({ do: 'decline', framework: 'Hadoop', at_step: manual.lastStep })
  await open(page, `#/mesos/mesos-answer-yourself/${manual.lastStep}`)
  await ui.declineAll(page).click()
  await expectNarration(page, declined, declined.stepOf('decline(Hadoop)'))
})

test('dropping an offer creates a branch, and the link restores it', async ({ page }) => {
  const model = await modelOf(LECTURE)
  const { id, sentStep } = model.recording.messages.find(({ message }) => message.kind === 'offer')
  await open(page, `#/mesos/${LECTURE}/${sentStep}`)
  const offer = common.figure(page).locator(`[data-message="${id}"]`)
  await ui.ticket(page).click()
  await common.dropItem(page).click()
  await expectNarration(page, model.withActions({ do: 'drop', message: id, at_step: sentStep }), sentStep + 1)
  await expect(offer).toHaveAttribute('data-tone', 'lost')
  await page.waitForFunction(() => location.hash.split('/')[3] === document.querySelector('main')?.dataset.step)
  const here = await frameOf(page)
  await page.reload()
  await waitUntilReady(page)
  expect(await frameOf(page)).toBe(here)
  await common.branchMenu(page, 2, 2).click()
  await ui.originalBranchItem(page).click()
  await expect(common.branchMenu(page, 1, 2)).toBeVisible()
})

test('menus drop a message, crash and recover the master, and crash an agent; all tasks still finish', async ({
  page,
}) => {
  const model = await modelOf(LECTURE)
  const { id, sentStep } = model.recording.messages.find(({ message }) => message.kind === 'accept')
  const choose = async (target, item) => {
    await target.first().click({ button: 'right' })
    await item(page).click()
  }
  await open(page, `#/mesos/${LECTURE}/${sentStep}`)
  await expect(ui.ticket(page)).toHaveAttribute('data-message', String(id))
  await choose(ui.ticket(page), common.dropItem)
  await expect(common.branchMenu(page, 2, 2)).toBeVisible()
  await choose(ui.node(page, 'master'), common.crashItem)
  await expect(ui.node(page, 'master')).toHaveAttribute('data-standing', 'down')
  await choose(ui.node(page, 'master'), ui.recoverItem)
  await expect(ui.node(page, 'master')).toHaveAttribute('data-standing', 'member')
  await choose(ui.node(page, 'S1'), common.crashItem)
  await expect(ui.node(page, 'S1')).toHaveAttribute('data-standing', 'down')
  await page.keyboard.press('End')
  await setTableView(page)
  await expect(ui.row(page, 'S1')).toHaveAttribute('data-status', 'crashed')
  for (const task of ['Hadoop task 1', 'MPI task 1']) {
    await expect(ui.cell(page, task, 'state')).toHaveText('finished')
    await expect(ui.row(page, task)).not.toContainText('S1')
  }
})

test('the table view matches the figure, and changing a parameter reruns the scenario', async ({ page }) => {
  await open(page, `#/mesos/${LECTURE}/26`)
  await setTableView(page)
  await expect(ui.cell(page, 'S1', 'allocated')).toHaveText(formatResourcesInWords({ cpus: 2, mem_gb: 4 }))
  await expect(ui.cell(page, 'S1', 'offered')).toHaveText(formatResourcesInWords({ cpus: 6, mem_gb: 4 }))
  await expect(ui.cell(page, 'S1', 'free')).toHaveText(formatResourcesInWords({ cpus: 0, mem_gb: 0 }))
  await expect(ui.cell(page, 'MPI task 1', 'state')).toHaveText('waiting')
  await expect(ui.jobColumn(page)).toHaveCount(0)
  await setTableView(page, false)

  await common.settings(page).click()
  await ui.increaseAgents(page).click()
  await expect(ui.node(page, 'S4')).toBeVisible()
  await ui.increaseFrameworks(page).click()
  await expect(ui.node(page, 'F3')).toBeVisible()
  await ui.allocator(page).selectOption('priority')
  await page.keyboard.press('Escape')
  await goToEnd(page)
  await expect(common.figure(page)).toContainText(ALLOCATION_MODULES.priority.title)
})

test.describe('on the clock of Build your own', () => {
  test.use({ preferences: {}, contextOptions: { reducedMotion: 'no-preference' } })
  const usedCpus = (page: Page, agent: string) => ui.cells(ui.bar(page, agent, 'cpus'), 'task')
  const settle = (page: Page) => expect(ownSystem.settledClock(page)).toBeVisible({ timeout: 30_000 })

  test('a user builds a cluster with one click for each part, changes sizes and drags a task', async ({ page }) => {
    await openAsUser(page, '#/mesos/mesos-build')
    await settle(page)
    await ui.addAgent(page).click()
    await expect(ui.node(page, 'S2')).toHaveAttribute('data-standing', 'member')
    await ui.addFramework(page).click()
    await ui.addTask(page, 'MPI').click()
    await expect(usedCpus(page, 'S1')).toHaveCount(2)
    await settle(page)

    await ui.size(page, 'MPI').click()
    await ui.increaseCpus(page).click()
    await expect(usedCpus(page, 'S1')).toHaveCount(3)
    await settle(page)
    await page.keyboard.press('Escape')
    await ui.size(page, 'S2').click()
    await ui.increaseCpus(page).click()
    await expect(ui.node(page, 'S2')).toContainText(formatResourcesInWords({ cpus: 9, mem_gb: 8 }))
    await page.keyboard.press('Escape')

    await ui.addOwnFramework(page).click()
    await expect(ui.answerButton(page, 'Spark')).toBeVisible()
    await dragTask(page, 'task 1', 'S2')
    await expect(usedCpus(page, 'S2')).toHaveCount(2)
  })

  test('the master believes in a crashed agent until its timeout, and the task then runs again', async ({ page }) => {
    await openAsUser(page, '#/mesos/mesos-build')
    await settle(page)
    await ui.addTask(page, 'Hadoop').click()
    await expect(usedCpus(page, 'S1')).toHaveCount(2)
    await ui.addAgent(page).click()
    await expect(ui.node(page, 'S2')).toHaveAttribute('data-standing', 'member')
    await ui.node(page, 'S1').click({ button: 'right' })
    await common.crashItem(page).click()
    const wrongTimeout = page.locator('[data-beliefs] [data-wrong] [data-timeout]')
    await expect(wrongTimeout).toBeVisible()
    await expect(page.locator('[data-heartbeat-of=S1]')).toHaveAttribute('data-silent')
    await settle(page)
    await expect(wrongTimeout).toHaveCount(0)
    await expect(usedCpus(page, 'S2')).toHaveCount(2)
  })
})

test('a framework that is added to a DRF lesson joins the share diagram', async ({ page }) => {
  await open(page, '#/mesos/mesos-drf')
  await clickMoreAction(page, ui.addFramework(page))
  await expect(page.locator('[data-dominant-shares] [data-node="Hadoop"]')).toBeVisible()
})

test('hundreds of agents are drawn as squares, and clicking one shows its tasks', async ({ page }) => {
  const allocated = Array(200).fill({ status: 'member', held: [{ framework: 'Hadoop', share: 1 }], offeredTo: [] })
  await open(page, '#/mesos/mesos-200-agents/2604')
  await showState(page)
  await expect(page.getByText(summarizeAgentUsage(allocated))).toBeVisible()
  // This step involves S151, which is outlined. S152 is to its right.
  const outline = await page.locator('svg rect[data-node="S151"]').boundingBox()
  if (outline === null) throw new Error('S151 has no outline')
  await page.mouse.click(outline.x + outline.width + 12, outline.y + 12)
  await expect(page.locator('[data-inspected="S152"]')).toContainText('Hadoop')

  await test.step('an agent can be found by its name', async () => {
    await ui.findAgent.open(page).click()
    const form = ui.findAgent.form(page)
    await ui.agentName(form).fill('S999')
    await form.getByRole('button').click()
    // The error repeats the name and gives the range of names.
    await expect(form).toContainText(/S999.*S1\b.*S200/)
    await ui.agentName(form).fill('s137')
    await form.getByRole('button').click()
    await expect(page.locator('[data-inspected="S137"]')).toContainText(/Hadoop.*H137/)
  })
})

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, preferences: {} })

  test('shares, state and settings open on demand, and nothing overflows', async ({ page }) => {
    await open(page, `#/mesos/${LECTURE}/26`)
    await expect(ui.ticket(page)).toBeVisible()
    await showPanel(page, 'State', 'Shares')
    await expect(ui.shares(page, 'Hadoop')).toBeVisible()
    await showState(page)
    await common.panelToggle(page, 'State').click()
    await common.phoneActions(page).click()
    await expect(ui.submitTasks.open(page)).toBeVisible()
    await page.keyboard.press('Escape')
    await openSettingsFromMainMenu(page)
    await expect(ui.allocator(page)).toBeVisible()
    const overflow = await page.evaluate(() => document.documentElement.scrollWidth > innerWidth)
    expect(overflow).toBe(false)
  })

  test('an offer that waits for the user has a button to answer it', async ({ page }) => {
    const model = await modelOf('mesos-answer-yourself')
    const launches = [{ task: 'task 1', agent: 'S2' }]
    const answered = model.withActions({
      do: 'accept',
      framework: 'Hadoop',
      launches,
      at_step: model.lastStep,
    })
    await open(page, `#/mesos/mesos-answer-yourself/${model.lastStep}`)
    await ui.answerButton(page, 'Hadoop').tap()
    await ui.agentChoice(page, 'task 1').getByRole('button', { name: 'S2' }).tap()
    await ui.sendAnswer(page).tap()
    await expectNarration(page, answered, model.lastStep + 1)
  })

  test('a long highlighted change in the sentence wraps to the next line', async ({ page }) => {
    await open(page, '#/mesos/mesos-200-agents/609')
    const change = await common.narration(page).locator('mark').boundingBox()
    expect((change?.x ?? 0) + (change?.width ?? 390)).toBeLessThan(380)
  })
})
