import type { Page } from '@playwright/test'
import { sentenceToText } from '../../src/engine/record/stepNote.ts'
import { formatErrorSentences } from '../../src/engine/scenario/createExpectedGotError.ts'
import { displayedOperationsAt } from '../../src/labs/quorum/model/displayedOperations.ts'
import { explainStaleRead, findWriteMissedByRead } from '../../src/labs/quorum/model/missedPut.ts'
import { explainStaleReadChance } from '../../src/labs/quorum/model/stalenessText.ts'
import { formatLeastQuorumOverlapHeadline } from '../../src/labs/quorum/sliders/sliderText.ts'
import { validateQuorumRequest } from '../../src/protocols/quorum/validation/validateRequest.ts'
import { common } from './locators/common.ts'
import { home } from './locators/home.ts'
import { ownSystem } from './locators/ownSystem.ts'
import { historyPane, quorum, showSizes, showStaleness, sliderScreen } from './locators/quorum.ts'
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
  waitUntilReady,
} from './support/fixtures.ts'
import { expectNarration, modelOf } from './support/model.ts'
import { expectStep, frameOf, pressTo, setTableView } from './support/stepping.ts'

// Without motion, a step shows its final state at once.
test.use({ preferences: { sidePanel: 'State' }, contextOptions: { reducedMotion: 'reduce' } })

async function goToEnd(page: Page) {
  await common.stepSlider(page).press('End')
}

test('from the home page, three actions lead to a stale read and its reason', async ({ page }) => {
  await openAsUser(page, '#/')
  await home.lesson(page, 'quorum', 0).click()
  await expect(sliderScreen.figure(page)).toHaveAttribute('data-worst-case', 'fresh')
  await sliderScreen.slider(page, 'R').click({ position: { x: 10, y: 24 } })
  await expect(sliderScreen.figure(page)).toHaveAttribute('data-worst-case', 'stale')
  await expect(common.narration(page)).toHaveText(
    sentenceToText(formatLeastQuorumOverlapHeadline({ n: 3, w: 2, r: 1, lost: 0 })),
  )
  await expect(sliderScreen.question(page, 'stale')).toContainText('33%')
  await expect(sliderScreen.answers(page)).toHaveText(['Yes', '1', '2', '2nd', '1st', 'No'])
  await expect(sliderScreen.rule(page)).toHaveAttribute('data-holds', 'false')
  await sliderScreen.watch(page).click()
  await expect(page.locator('[data-trouble="stale"]')).toBeVisible()
  await expect(quorum.node(page, 'N3')).toHaveAttribute('data-value', 'v1')

  await test.step('after returning to the sliders, the keyboard moves a clicked slider and the table selection', async () => {
    await showSizes(page)
    await sliderScreen.back(page).click()
    await sliderScreen.slider(page, 'N').click()
    await page.keyboard.press('End')
    await expect(quorum.sizesCell(page, 12, 12)).toBeInViewport({ ratio: 1 })
    await quorum.sizesGrid(page).press('ArrowDown')
    await expect(sliderScreen.slider(page, 'W')).toHaveValue('3')
    await page.reload()
    await expect(sliderScreen.slider(page, 'N')).toHaveValue('12')
  })
})

test('clicks choose both quorums on the sliders page', async ({ page }) => {
  await openAsUser(page, '#/quorum/quorum-build')
  await quorum.chooseQuorums(page).click()
  await sliderScreen.member(page, 'N1', 'read').click()
  await expect(common.narration(page)).toContainText(quorum.unavoidableOverlapSentence)
  await sliderScreen.slider(page, 'R').click({ position: { x: 10, y: 24 } })
  await sliderScreen.member(page, 'N1', 'read').press('Enter')
  await expect(common.narration(page)).toContainText(quorum.avoidableOverlapSentence)
  await sliderScreen.chooseWriteQuorum(page).click()
  await sliderScreen.member(page, 'N1', 'write').click()
  await expect(common.narration(page)).toContainText(quorum.staleReadSentence)
  await page.reload()
  await expect(quorum.region(page, 'write')).toHaveAttribute('data-members', 'N2 N3')
  await sliderScreen.slider(page, 'R').press('ArrowRight')
  await expect(common.narration(page)).toContainText(sliderScreen.unavoidableOverlap('N3'))
  await expect(quorum.region(page, 'write')).toHaveAttribute('data-members', 'N2 N3')
})

test.describe('on the clock', () => {
  test.use({ preferences: {}, contextOptions: { reducedMotion: 'no-preference' } })

  test('the card marks a write that waits for a crashed replica', async ({ page }) => {
    await openAsUser(page, '#/quorum/quorum-build')
    await expect(ownSystem.settledClock(page)).toBeVisible({ timeout: 20_000 })
    await quorum.node(page, 'N1').click()
    await quorum.crash(common.nodeButtons(page)).click()
    await expect(common.narration(page)).toContainText(quorum.sentenceAfterCrashOfN1)
    await quorum.node(page, 'writer').click()
    await quorum.writeV2(page).click()
    await expect(quorum.wrongBelief(page)).toContainText(quorum.truthAfterCrashOfN1)
    await expect(common.narration(page)).toContainText(quorum.successfulWriteSentence, { timeout: 20_000 })
  })
})

test('CS162 slides 4 and 5: a put succeeds although N3 refuses, and a get returns its value', async ({ page }) => {
  const model = await modelOf('quorum-put-k14')
  const putReturns = model.stepOf('putOk(V14, 2)')
  await open(page, `#/quorum/quorum-put-k14/${putReturns - 1}`)
  await page.keyboard.press('ArrowRight')
  await expectNarration(page, model, putReturns)
  await expect(quorum.node(page, 'N1')).toHaveAttribute('data-value', 'V14')
  await expect(quorum.node(page, 'N3')).toHaveAttribute('data-look', 'nil')
  await expect(quorum.node(page, 'N4')).toHaveAttribute('data-value', 'V14')
  await expect(quorum.node(page, 'N2')).toHaveCount(0)
  await expect(quorum.refusedWrite(page)).toBeVisible()
  await expect(quorum.region(page, 'write')).toHaveAttribute('data-members', 'N1 N4')
  await showPanel(page, 'Code')
  await expect(quorum.listingLine(page, 'put.ok')).toHaveAttribute('aria-current', 'step')

  const getReturns = model.stepOf('getOk(V14) #2')
  await common.stepSlider(page).fill(String(getReturns))
  await expectNarration(page, model, getReturns)
  await expect(quorum.region(page, 'read')).toHaveAttribute('data-members', 'N3 N4')
})

test('the W and R sliders decide whether a read is stale', async ({ page }) => {
  const expectFresh = async (isFresh: boolean) => {
    await expect(quorum.guarantee(page)).toHaveAttribute('data-overlaps', String(isFresh))
    await goToEnd(page)
    await showInvariants(page)
    await expectInvariant(page, 'FreshReads', isFresh)
    await showSizes(page)
  }
  await open(page, '#/quorum/quorum-stale-read')
  await showSizes(page)
  await quorum.rSlider(page).fill('4')
  await quorum.rSlider(page).press('ArrowRight')
  await expect(quorum.guarantee(page)).toContainText('1 + 5 > 5')
  await expectFresh(true)
  await quorum.rSlider(page).fill('1')
  await expectFresh(false)
  await quorum.wSlider(page).fill('5')
  await expectFresh(true)
})

test('a stale get, the table of sizes, and the N slider', async ({ page }) => {
  await test.step('CS162 slide 5: N3 alone answers NIL, and the page explains the stale get', async () => {
    const model = await modelOf('quorum-n3-alone-nil')
    await open(page, `#/quorum/quorum-n3-alone-nil/${model.lastStep}`)
    await expectNarration(page, model, model.lastStep)
    const frame = model.recording.frame(model.lastStep)
    const { get } = displayedOperationsAt(frame)
    await expect(page.locator('[data-trouble="stale"]')).toContainText(
      explainStaleRead(get, findWriteMissedByRead(frame, get), frame.recording),
    )
    await expect(quorum.staleResult(page)).toBeVisible()
    await showInvariants(page)
    await expectInvariant(page, 'FreshReads', false)
    await showSizes(page)
    await expect(quorum.guarantee(page)).toHaveAttribute('data-overlaps', 'false')
  })

  await test.step('a cell of the table sets W and R, and a smaller N lowers them', async () => {
    await open(page, '#/quorum/quorum-put-at-3-get-at-3')
    await showStaleness(page)
    await expect(quorum.sizesCell(page, 2, 3)).toHaveAccessibleName(/10%/)
    await quorum.sizesCell(page, 2, 3).click()
    await expect(page.getByText(explainStaleReadChance(5, 2, 3))).toBeVisible()
    await showSizes(page)
    await expect(quorum.guarantee(page)).toContainText('2 + 3 ≤ 5')
    await quorum.nSlider(page).fill('2')
    await expect(quorum.rSlider(page)).toHaveValue('2')
    await expect(quorum.guarantee(page)).toContainText('2 + 2 > 2')
  })

  await test.step('after N is restored, the gets read from the same replicas as before', async () => {
    await open(page, '#/quorum/quorum-put-k14/23')
    await showSizes(page)
    const before = await frameOf(page)
    for (const n of ['1', '7', '3']) await quorum.nSlider(page).fill(n)
    await expect(quorum.wSlider(page)).toHaveValue('2')
    await expect(page.locator('main')).toHaveAttribute('data-steps', '23')
    await goToEnd(page)
    await expectStep(page, 23)
    expect(await frameOf(page)).toBe(before)
  })
})

test('a frame is the same forward, backward, by scrubbing, and as a table', async ({ page }) => {
  const [first, last] = [22, 29]
  await open(page, `#/quorum/quorum-put-at-3-get-at-3/${first}`)
  const frames = new Map([[first, await frameOf(page)]])
  for (let step = first + 1; step <= last; step++) {
    await pressTo(page, 'ArrowRight', step)
    frames.set(step, await frameOf(page))
  }
  for (let step = last - 1; step >= first; step--) {
    await pressTo(page, 'ArrowLeft', step)
    expect(await frameOf(page), `back at step ${step}`).toBe(frames.get(step))
  }
  for (const step of [27, 24, last]) {
    await common.stepSlider(page).fill(String(step))
    await expectStep(page, step)
    expect(await frameOf(page), `scrubbed to step ${step}`).toBe(frames.get(step))
  }
  await setTableView(page)
  await expect(page.locator('[data-row] [data-field="value"]')).toHaveText(['v2', 'v2', 'v2', 'v1', 'NIL'])
  await expect(quorum.downStatus(page.locator('[data-row="N2"]'))).toBeVisible()
})

test('manual actions: an invalid get, a crash, a refusal, and a new scenario', async ({ page }) => {
  const { scenario } = await modelOf('quorum-put-k14')
  await open(page, '#/quorum/quorum-put-k14/8')

  await test.step('presenter mode shows the figure, the write quorum and the code', async () => {
    await enterPresenterMode(page)
    await expect(quorum.node(page, 'N4')).toBeVisible()
    await expect(quorum.region(page, 'write')).toBeVisible()
    await page.keyboard.press('c')
    await expect(quorum.listingLine(page, 'put.ok')).toHaveCount(1)
    await page.keyboard.press('Escape')
  })

  await test.step('the form offers all nodes, and rejects a node that does not store the key', async () => {
    await quorum.get(page).click()
    const form = quorum.getForm(page)
    await expect(quorum.clientField(form)).toHaveValue('reader')
    await expect(form.getByRole('checkbox')).toHaveCount(4)
    await form.getByRole('checkbox', { name: 'N2' }).check()
    await quorum.submit(form).click()
    const invalid = { do: 'get', client: 'reader', key: 'K14', from: ['N2'] }
    await expect(page.getByText(formatErrorSentences(validateQuorumRequest(invalid, scenario.config))[0])).toBeVisible()
    await expect(form).toBeVisible()
    await quorum.clientField(form).press('Escape')
  })

  await test.step('a replica crashes, recovers, and refuses its next write', async () => {
    await quorum.node(page, 'N1').click({ button: 'right' })
    await common.crashItem(page).click()
    await expect(quorum.node(page, 'N1')).toHaveAttribute('data-look', 'down')
    await showState(page)
    await quorum.recover(page).click()
    await expect(quorum.node(page, 'N1')).toHaveAttribute('data-value', 'V14')
    await quorum.node(page, 'N4').click()
    await quorum.refuseWrite(page).click()
    await showPanel(page, 'Code')
    await expect(quorum.listingLine(page, 'write.refuse')).toHaveAttribute('aria-current', 'step')
    await expect(common.narration(page)).toContainText('N4')
  })

  await test.step('a new scenario: a put, then a get from two replicas', async () => {
    await open(page, '#/quorum/quorum-new')
    await expect(quorum.scenarioMenu(page, (await modelOf('quorum-new')).scenario.title)).toBeVisible()
    await quorum.put(page).click()
    await quorum.valueField(page).fill('mine')
    await quorum.submit(quorum.putForm(page)).click()
    await page.keyboard.press('End')
    await expect(quorum.node(page, 'N2')).toHaveAttribute('data-value', 'mine')
    await quorum.get(page).click()
    await expect(quorum.clientField(page)).toHaveValue('reader')
    await page.getByRole('checkbox', { name: 'N2' }).check()
    await page.getByRole('checkbox', { name: 'N3' }).check()
    await quorum.submit(quorum.getForm(page)).click()
    await page.keyboard.press('End')
    await expect(common.narration(page)).toContainText('mine')
    await expect(quorum.node(page, 'reader')).toHaveAttribute('data-outcome', 'mine')
  })
})

test('dropping a write creates a branch, and the link restores it', async ({ page }) => {
  await open(page, '#/quorum/quorum-put-k14/2')
  await showState(page)
  const write = page.locator('[data-flying]').first()
  const message = Number(await write.getAttribute('data-flying'))
  const branch = (await modelOf('quorum-put-k14')).withActions({ do: 'drop', message, at_step: 2 })
  await write.click()
  await common.dropItem(page).click()
  await expectNarration(page, branch, 3)
  await page.keyboard.press('ArrowRight')
  await expect(page.locator('svg [data-way][data-lost]')).toHaveCount(1)
  await page.keyboard.press('End')
  await expectNarration(page, branch, branch.lastStep)
  await page.waitForFunction(() => location.hash.split('/')[3] === document.querySelector('main')?.dataset.step)
  const here = await frameOf(page)
  await page.reload()
  await waitUntilReady(page)
  await showState(page)
  expect(await frameOf(page)).toBe(here)
  await common.branchMenu(page, 2, 2).click()
  await quorum.originalBranch(page).click()
  await expect(page.locator('svg [data-way][data-lost]')).toHaveCount(0)
})

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true })

  test('the figure stays visible with the sheets for sizes, code, state and history', async ({ page }) => {
    await open(page, '#/quorum/quorum-put-k14/8')
    await showSizes(page)
    await expect(quorum.node(page, 'N4')).toBeVisible()
    await expect(quorum.wSlider(page)).toBeVisible()
    await showPanel(page, 'Code')
    await expect(quorum.listingLine(page, 'put.ok')).toHaveCount(1)
    await showState(page)
    const pageWidth = () => page.evaluate(() => document.documentElement.scrollWidth)
    expect(await pageWidth()).toBeLessThanOrEqual(390)
    await common.closePanel(page).click()
    await common.phoneActions(page).click()
    await expect(quorum.put(page)).toBeVisible()
    await page.keyboard.press('Escape')

    await open(page, '#/quorum/quorum-new-then-old/20')
    await showPanel(page, 'State', 'History')
    await expect(historyPane.verdict(page)).toHaveAttribute('data-linearizable', 'false')
    await historyPane.operation(page, 2).click()
    await expect(historyPane.region(page).locator('[data-listed]')).toHaveCount(4)
    expect(await pageWidth()).toBeLessThanOrEqual(390)
  })
})
