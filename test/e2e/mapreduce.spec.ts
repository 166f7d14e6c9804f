import type { Page } from '@playwright/test'
import { sentenceToText } from '../../src/engine/record/stepNote.ts'
import { describeFollowedWordEvent } from '../../src/labs/mapreduce/follow-word/describeWordEvent.ts'
import { summarizeWordByPhase } from '../../src/labs/mapreduce/follow-word/phaseSummaries.ts'
import { findEventsOfWord } from '../../src/labs/mapreduce/follow-word/wordEvents.ts'
import { describeKeysAssignedToReducer } from '../../src/labs/mapreduce/model/reduceTasks.ts'
import { describeWorkerActivity } from '../../src/labs/mapreduce/text/statusText.ts'
import { mapReduceSettingsOf } from '../../src/protocols/mapreduce/settings.ts'
import { build } from './locators/build.ts'
import { common } from './locators/common.ts'
import { job, jobActions, result } from './locators/mapreduce.ts'
import { menus, TABLE_VIEW } from './locators/topics.ts'
import {
  expect,
  open,
  openAsUser,
  showInvariants,
  showPanel,
  showSummary,
  test,
  waitUntilReady,
} from './support/fixtures.ts'
import { changeSettings, openSettingsFromMainMenu } from './support/header.ts'
import { expectOutput, openFunctions, seek, stepOnLine } from './support/mapreduce.ts'
import { expectNarration, modelOf, plainNarration, type RunModel } from './support/model.ts'
import { setLayer } from './support/stageMenus.ts'
import { expectStep, frameOf, lastStep, pressTo } from './support/stepping.ts'

// Without motion, each step is drawn in its final state at once.
test.use({ preferences: { sidePanel: 'State' }, contextOptions: { reducedMotion: 'reduce' } })

const WORD_COUNT = '#/mapreduce/mapreduce-word-count'
const FIRST_OUTPUT = 'a4any1be4by1is2it2'
const SECOND_OUTPUT = 'let2name1not1or1other1'

async function expectHolds(page: Page, name: string) {
  await showInvariants(page)
  await expect(page.locator(`[data-property="${name}"]`)).toHaveAttribute('data-holds', 'true')
}

async function expectWorkerStatus(page: Page, model: RunModel, step: number, worker: string) {
  await showPanel(page, 'State', 'Master')
  await expect(page.locator(`[data-worker="${worker}"]`)).toContainText(
    describeWorkerActivity(model.recording.frame(step), worker).text,
  )
}

test('R6: the word count goes from the stored input to its result', async ({ page }) => {
  const model = await modelOf('mapreduce-word-count')
  await open(page, `${WORD_COUNT}/0`)
  await expect(job.split(page, 0)).toHaveAttribute('data-stored', 'false')
  await seek(page, stepOnLine(model, 'store.disk'))
  await expect(job.split(page, 0)).toHaveAttribute('data-stored', 'true')
  await expect(page.locator('[data-replica="0 w1"]')).toHaveAttribute('data-stored', 'true')
  await expect(page.locator('[data-replica="0 w2"]')).toHaveAttribute('data-stored', 'false')
  const written = stepOnLine(model, 'map.write', 'w2')
  await seek(page, written - 1)
  await expect(job.task(page, 'm0')).toHaveAttribute('data-standing', 'running')
  await expect(page.locator('[data-partition="1 1"]')).toHaveCount(0)
  await page.locator('main').press('ArrowRight')
  await expectNarration(page, model, written)
  await expect(page.locator('[data-partition="1 1"]')).toHaveText('not, 1or, 1')
  await seek(
    page,
    model.findStep(({ input }) => input?.kind === 'piece' && input.map === 3 && input.reducer === 'r2.0'),
  )
  await expect(job.task(page, 'r2').locator('[data-word="rose"][data-fresh] text')).toHaveText(['rose', '1', '3'])
  await seek(page, model.lastStep)
  await expectOutput(page, 0, FIRST_OUTPUT)
  await expectOutput(page, 1, SECOND_OUTPUT)
  await expectOutput(page, 2, 'rose4to2')
  for (const name of ['EachSplitCountedOnce', 'CountsAddUp', 'OutputIsDirectCount']) await expectHolds(page, name)
  await job.showResult(page).click()
  await expect(result.word(page, 'rose')).toHaveAccessibleName(/ 4$/)
})

test('six key presses show key → [values] at every reducer, also in presenter mode', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 })
  await openAsUser(page, WORD_COUNT)
  await expect(job.split(page, 3)).toHaveAttribute('data-stored', 'true')
  // While the next key step is still being recorded, several presses count as one.
  await lastStep(page)
  for (let i = 0; i < 6; i++) await page.keyboard.press('ArrowRight')
  const groups = page.locator('[data-task^="r"] [data-word]')
  const thirteenGroups = Array(13).fill(/^[a-z]+\d{1,2}$/)
  await expect(groups).toHaveText(thirteenGroups)
  await page.keyboard.press('p')
  await expect(job.textMenu(page)).toBeHidden()
  await expect(groups).toHaveText(thirteenGroups)

  await test.step('the summary’s suggestion runs the job without the combiner', async () => {
    await page.keyboard.press('p')
    await page.keyboard.press('End')
    await showSummary(page)
    await job.turnOffCombiner(page).click()
    await expect(job.reducerRow(page, 'rose')).toHaveText(['rose', '1', '1', '1', '1', '4'])
  })
})

test('a frame is the same however it is reached: forward, back, and by scrubbing', async ({ page }) => {
  const { recording } = await modelOf('mapreduce-word-count')
  await open(page, `${WORD_COUNT}/119`)
  await page.locator('[data-node="w2"]').first().click()
  const frames = new Map([[119, await frameOf(page)]])
  for (let step = 119; frames.size < 6;) {
    step = recording.stopAfter(step)
    await pressTo(page, 'ArrowRight', step)
    frames.set(step, await frameOf(page))
  }
  const stops = [...frames.keys()]
  for (const step of stops.slice(0, -1).reverse()) {
    await pressTo(page, 'ArrowLeft', step)
    expect(await frameOf(page), `back at step ${step}`).toBe(frames.get(step))
  }
  for (const step of [stops[5], stops[2]]) {
    await seek(page, step)
    expect(await frameOf(page), `scrubbed to step ${step}`).toBe(frames.get(step))
  }
})

test('a student follows "rose" from the text to the output', async ({ page }) => {
  const { recording, scenario } = await modelOf('mapreduce-word-count')
  const { shape } = mapReduceSettingsOf(scenario.config)
  const trailOfWord = (word: string) => findEventsOfWord(recording, recording.length, word, shape)
  const pane = job.wordPane(page)
  const stage = (kind: string) => pane.locator(`[data-stage="${kind}"]`)
  const expectStage = (word: string, kind: string) => {
    const { count, label, detail } = summarizeWordByPhase(word, trailOfWord(word), shape).find(
      (item) => item.kind === kind,
    )
    return expect(stage(kind)).toHaveText(`${count}${label}${detail}`)
  }
  await open(page, `${WORD_COUNT}/30`)
  await job.split(page, 0).locator('[data-key="rose"]').first().click()
  await expect(job.split(page, 3).locator('[data-lit]')).toHaveText('rose')
  await expectStage('rose', 'combine')

  const trail = trailOfWord('rose')
  await job.nextStepWithWord(pane).click()
  await expectStep(page, trail[0].step)
  await seek(page, trail.at(-2).step)
  await job.nextStepWithWord(pane).click()
  await expect(common.narration(page)).toHaveText(
    sentenceToText(describeFollowedWordEvent(trail.at(-1), 'rose', trail, true)),
  )
  await expect(job.nextStepWithWord(pane)).toBeDisabled()
  await expect(stage('output')).toHaveAttribute('data-now', 'true')
  await expect(job.output(page, 2).locator('[data-lit]')).toHaveText('rose')
  await expect(job.reducerRow(page, 'rose')).toHaveText(['rose', '1', '3', '4'])

  await test.step('another word is chosen by its button, by keyboard, or in the table, and Escape closes the pane', async () => {
    await pane.getByRole('button', { name: 'be 4' }).click()
    await expectStage('be', 'map')
    await job.wordField(pane).fill('nam')
    await page.keyboard.press('Enter')
    await expectStage('name', 'output')
    await setLayer(page, TABLE_VIEW)
    await job.pairInTable(page.locator('[data-row="m2"]'), 'let', 2).click()
    await expectStage('let', 'combine')
    await job.wordField(pane).fill('tulip')
    await page.keyboard.press('Enter')
    await expect(job.wordNotFound(pane)).toBeVisible()
    await page.keyboard.press('Escape')
    await expect(pane).toBeHidden()
  })
})

test('a failed worker and a slow worker', async ({ page }) => {
  await test.step('R4: w3 fails, its map runs again elsewhere, and a link restores that frame', async () => {
    const model = await modelOf('mapreduce-worker-crash')
    const crashed = model.findStep(({ kind }) => kind === 'crash')
    const noticed = model.stepOf('workerFailed(w3)')
    await open(page, `#/mapreduce/mapreduce-worker-crash/${crashed}`)
    await expectWorkerStatus(page, model, crashed, 'w3')
    await expect(job.node(page, 'w3')).toHaveAttribute('data-standing', 'down')
    await open(page, `#/mapreduce/mapreduce-worker-crash/${noticed}`)
    await expectWorkerStatus(page, model, noticed, 'w3')
    await expect(job.task(page, 'm2')).toContainText(/w3 ✕.*w4/)
    const frame = await frameOf(page)
    await page.reload()
    await waitUntilReady(page)
    await expectStep(page, noticed)
    expect(await frameOf(page)).toBe(frame)
    await page.keyboard.press('End')
    await expectOutput(page, 0, FIRST_OUTPUT)
  })

  await test.step('a backup task runs alongside the slow map task and finishes first', async () => {
    const model = await modelOf('mapreduce-slow-worker')
    const backup = model.stepOf('backupTask(m3)')
    await open(page, `#/mapreduce/mapreduce-slow-worker/${backup}`)
    await expect(job.task(page, 'm3')).toHaveAttribute('data-node', 'w4')
    await expect(job.task(page, 'm3')).toContainText('w5')
    await expectWorkerStatus(page, model, backup, 'w4')
    await seek(
      page,
      model.findStep(({ input }) => input?.kind === 'kill'),
    )
    await expect(job.task(page, 'm3')).toHaveAttribute('data-node', 'w5')
  })
})

test('a finished job shows its bytes, counters and table, and the combiner can be switched off', async ({ page }) => {
  const model = await modelOf('mapreduce-word-count')
  const counter = (name: string) => page.locator(`[data-counter="${name}"] td`).first()
  await open(page, `${WORD_COUNT}/${model.lastStep}`)
  await showPanel(page, 'State', 'Master')
  await expect(page.locator('[data-bytes="with"]')).toHaveText('106 B')
  await expect(page.locator('[data-bytes="without"]')).toHaveText('169 B')
  await job.counters(page).click()
  await expect(counter('SHUFFLED_BYTES')).toHaveText('106')
  await expect(counter('REDUCE_SHUFFLE_BYTES')).toHaveText('226')
  await page.keyboard.press('Escape')

  await setLayer(page, TABLE_VIEW)
  await expect(page.locator('[data-row="m2"]')).toContainText(/0: \("be", 2\), \("it", 2\);.* 1: \("let", 2\);/)
  await expect(page.locator('[data-row="r1"]')).toContainText(
    '("let", 2), ("name", 1), ("not", 1), ("or", 1), ("other", 1)',
  )
  await setLayer(page, TABLE_VIEW, false)

  await job.combinerSwitch(page).click()
  await page.keyboard.press('End')
  await job.counters(page).click()
  await expect(counter('SHUFFLED_BYTES')).toHaveText('169')
  await expect(page.locator('[data-bytes="with"]')).toHaveText('106 B')
  await page.keyboard.press('Escape')

  await test.step('R1: a reducer shows the values of a key and their sum', async () => {
    await open(page, '#/mapreduce/mapreduce-pairs/0')
    await page.keyboard.press('End')
    await expect(job.reducerRow(page, 'c')).toHaveText(['c', '2', '3', '6', '8', '19'])
  })
})

test('manual actions: a crash, a dropped message, and the action forms', async ({ page }) => {
  const model = await modelOf('mapreduce-word-count')

  await test.step('a worker is crashed through its menu, and the job still succeeds', async () => {
    await open(page, `${WORD_COUNT}/94`)
    await job.node(page, 'w2').click({ button: 'right' })
    await common.crashItem(page).click()
    await expectNarration(page, model.withActions({ do: 'crash', node: 'w2', at_step: 94 }), 95)
    await page.keyboard.press('End')
    await expectOutput(page, 1, SECOND_OUTPUT)
    await expectHolds(page, 'OutputIsDirectCount')
  })

  await test.step('a shuffle message that is dropped through its menu is requested again', async () => {
    await open(page, `${WORD_COUNT}/126`)
    const piece = page.locator('[data-message]').filter({ hasText: 'be, 2' })
    const message = Number(await piece.getAttribute('data-message'))
    await piece.locator('rect').last().click()
    await common.dropItem(page).click()
    await expectNarration(page, model.withActions({ do: 'drop', message, at_step: 126 }), 127)
    await page.keyboard.press('End')
    await expectOutput(page, 0, FIRST_OUTPUT)
  })

  await test.step('each form performs its action with its default values', async () => {
    await open(page, `${WORD_COUNT}/136`)
    const branch = model.withActions(
      // The forms default to the selected worker, which is still w2.
      { do: 'slow', node: 'w2', factor: 4, at_step: 136 },
      { do: 'read', client: 'client', file: 'line1', offset: 0, length: 16, at_step: 137 },
      { do: 'crash', node: 'w2', at_step: 138 },
    )
    for (const [i, form] of [jobActions.slowDown, jobActions.read, jobActions.crash].entries()) {
      await form.perform(page)
      await expectNarration(page, branch, 137 + i)
    }
    await page.keyboard.press('End')
    await expectNarration(page, branch, branch.lastStep)
  })
})

test('texts and sizes: a typed text, a file, reducers, mappers and workers', async ({ page }) => {
  await test.step('changing the text restarts the run, and changing other job parameters keeps the step', async () => {
    await open(page, `${WORD_COUNT}/150`)
    await changeSettings(page, () => job.moreReducers(page).click())
    await expect(page.locator('[data-output]')).toHaveCount(4)
    await expectStep(page, 150)
    await job.textMenu(page).click()
    await job.textField(page).fill('It was 42')
    await job.runText(page).click()
    await expectStep(page, 0)
    await expect(job.task(page, 'r0')).toContainText(
      describeKeysAssignedToReducer(0, { partitioner: 'firstLetter', reducers: 4 }, true),
    )
  })

  await test.step('a text file is counted', async () => {
    await job.textMenu(page).click()
    const buffer = Buffer.from('zebra apple zebra\n')
    await job.textFileField(page).setInputFiles({ name: 'zebra.txt', mimeType: 'text/plain', buffer })
    await page.keyboard.press('Escape')
    await expect(job.split(page, 0)).toContainText('zebra')
    await page.keyboard.press('End')
    await expectOutput(page, 3, 'zebra2')
  })

  await test.step('mappers and workers are set in Settings', async () => {
    await open(page, '#/mapreduce/mapreduce-text-file/0')
    await changeSettings(page, () => job.fewerMappers(page).click())
    await expect(page.locator('[data-split]')).toHaveCount(7)
    await changeSettings(page, () => job.moreWorkers(page).click())
    await showPanel(page, 'State', 'Master')
    await job.workersSection(page).click()
    await expect(page.locator('[data-worker]')).toHaveCount(7)
  })

  await test.step('a new scenario counts a typed text', async () => {
    await open(page, '#/mapreduce/mapreduce-new')
    await expect(page.locator('[data-output]')).toHaveCount(2)
    await job.textMenu(page).click()
    await job.textField(page).fill('tick tock tick tock tick\nboom')
    await job.runText(page).click()
    await expect(job.split(page, 0)).toContainText('tick')
    await job.submit(page).click()
    await page.keyboard.press('End')
    await expect(page.locator('[data-output][data-standing="stored"]')).toHaveCount(2)
    await expectOutput(page, 0, 'boom1')
    await expectOutput(page, 1, 'tick3tock2')
  })
})

test('a user’s functions run in the sandbox', async ({ page }) => {
  await open(page, '#/mapreduce/mapreduce-pairs-combined')
  await openFunctions(page)
  await job.templateField(page).selectOption('means')
  await job.runFunctions(page).click()
  await expect(job.runFunctions(page)).toBeHidden()
  await expect(async () => {
    await page.keyboard.press('End')
    await expect(page.locator('[data-conclusion]')).toContainText(job.changedMean, { timeout: 1000 })
  }).toPass()
})

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, preferences: {} })

  test('the visible columns follow the event and can be switched, and the settings change the job', async ({
    page,
  }) => {
    await open(page, `${WORD_COUNT}/38`)
    await expect(job.mapColumns(page)).toHaveAttribute('aria-pressed', 'true')
    await expect(job.task(page, 'm0')).toBeInViewport()
    await job.outputColumns(page).click()
    await expect(job.output(page, 0)).toBeInViewport({ ratio: 0.9 })
    await seek(page, 126)
    await expect(job.shuffleColumns(page)).toHaveAttribute('aria-pressed', 'true')
    await expect(job.task(page, 'r0')).toBeInViewport({ ratio: 0.9 })
    const sideways = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth)
    expect(sideways, 'the page does not scroll sideways').toBeLessThanOrEqual(0)

    await page.setViewportSize({ width: 360, height: 740 })
    await openSettingsFromMainMenu(page)
    await job.jobMenu(page).click()
    await expect(job.moreReplicas(page)).toBeInViewport({ ratio: 1 })
    await page.keyboard.press('Escape')
    await page.keyboard.press('Escape')
    await openFunctions(page)
    await expect(job.runFunctions(page)).toBeInViewport()
    await page.keyboard.press('Escape')
    await page.keyboard.press('Escape')
    await common.phoneActions(page).click()
    await job.textMenu(page).click()
    await job.textField(page).fill('one two two')
    await job.runText(page).click()
    await page.keyboard.press('End')
    // The last step names the number of keys in the output.
    await expect(common.narration(page)).toContainText(/\b2\b/)
  })
})

test('with the user’s own text, the figure marks the word that the sentence follows', async ({ page }) => {
  await openAsUser(page, WORD_COUNT)
  await job.textMenu(page).click()
  await job.textField(page).fill('café zebra café apple')
  await job.runText(page).click()
  await expect(job.split(page, 0)).toContainText('café')
  await job.shuffleKeyStep(page).click()
  await expect(plainNarration(page)).toContainText('café')
  await expect(page.locator('[data-marked-row]')).toContainText('café')
})

test('Next shows where the tasks of the user’s text run, and the sentence follows the selected view', async ({
  page,
}) => {
  await openAsUser(page, WORD_COUNT)
  await job.textMenu(page).click()
  await job.textField(page).fill('the quick brown fox jumps\nover the lazy dog and\nthe dog sleeps all day')
  await job.runText(page).click()
  await expect(page.locator('[data-task^=m]')).not.toHaveCount(0)
  await waitUntilReady(page)
  await common.stepForward(page).click()
  const [dataFlow, machines, schedule] = [0, 1, 2].map((i) => menus.views(page).nth(i))
  await expect(dataFlow).toHaveAttribute('aria-pressed', 'true')
  for (const i of [0, 1, 2])
    await expect(page.locator(`[data-holds=local][data-node=w${i + 1}]`)).toContainText(job.storedSplitNote(i))
  await machines.click()
  for (const i of [0, 1, 2]) await expect(page.locator(`[data-node=w${i + 1}] [data-attempt="m${i}.0"]`)).toBeVisible()
  await expect(page.locator('[data-read=local]')).toHaveCount(3)
  await expect(page.locator('[data-moving] [data-message]')).toHaveCount(3)

  const placement = await common.narration(page).innerText()
  await schedule.click()
  await expect(common.narration(page)).toContainText(job.scheduleHeadline)
  await dataFlow.click()
  await expect(common.narration(page)).toHaveText(placement, { useInnerText: true })
})

/** Moves the clock to the end of the current work. */
async function skipToSettled(page: Page) {
  await expect(build.clock(page, 'settled')).toHaveCount(0)
  await build.time(page).press('End')
  await expect(build.clock(page, 'settled')).toBeVisible()
}

test.describe('Build your own', () => {
  test.use({ preferences: {}, contextOptions: { reducedMotion: 'no-preference' } })

  test('a student places map tasks by dragging and by keyboard, also on a new worker', async ({ page }) => {
    await openAsUser(page, '#/mapreduce/mapreduce-build')
    const main = page.locator('main')
    await skipToSettled(page)
    await job.movableTask(page, 1).dragTo(page.locator('svg [data-node="w4"]').first(), { steps: 4 })
    await skipToSettled(page)
    await expect(main).toContainText(job.remoteReadConclusion(1, 'w4'))
    await job.addWorker(page).click()
    await expect(main).toContainText(job.idleWorkerConclusion('w5'))
    await job.movableTask(page, 0).click()
    await job.placeTask(page, 0).press('Enter')
    await expect(main).toContainText(job.sameChoicePreview)
    await page.keyboard.press('ArrowLeft')
    await page.keyboard.press('Enter')
    await skipToSettled(page)
    await expect(main).toContainText(job.remoteReadConclusion(0, 'w5'))
  })

  for (const viewport of [
    { width: 1366, height: 768 },
    { width: 390, height: 844 },
  ])
    test(`a student crashes a worker during its map task, ${viewport.width} px wide`, async ({ page }) => {
      await page.setViewportSize(viewport)
      await openAsUser(page, '#/mapreduce/mapreduce-build')
      await expect(job.attempt(page, 'm0.0')).toHaveAttribute('data-status', 'running')
      await job.attempt(page, 'm0.0').locator('[data-progress]').click()
      await job.crashSelectedNode(page).click()
      await expect(job.attempt(page, 'm0.0')).toHaveAttribute('data-status', 'lost')
      await expect(page.locator('[data-heartbeat-of="w1"]')).toHaveAttribute('data-silent')
      await expect(build.wrongBeliefs(page)).toHaveCount(2)
      await expect(job.attempt(page, 'm0.1')).toHaveAttribute('data-status', 'running', { timeout: 15_000 })
      await expect(build.wrongBeliefs(page)).toHaveCount(0)
      await skipToSettled(page)
      await expect(page.locator('main')).toContainText(job.rerunConclusion)
    })
})
