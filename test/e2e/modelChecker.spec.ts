import { withPseudocodeLineVariant } from '../../src/features/model-check/codeMutations.ts'
import { CounterexampleSearch } from '../../src/features/model-check/counterexampleSearch.ts'
import { loadProtocol } from '../../src/narration/registry.ts'
import { findPseudocodeLine } from '../../src/narration/stepSentence.ts'
import { BranchTree } from '../../src/store/session/branchTree.ts'
import { SLOPPY_PUT_DOCUMENT } from '../support/earlyTimeout.ts'
import { read } from '../support/scenarios.ts'
import { modelChecker } from './locators/analysis.ts'
import { common } from './locators/common.ts'
import { expectNoViolations } from './support/accessibility.ts'
import { delayRequests, expect, open, showInvariants, showPanel, test, waitUntilReady } from './support/fixtures.ts'
import { findLayoutProblems } from './support/layoutProblems.ts'
import { expectNarration, labelOf, modelOf, RunModel } from './support/model.ts'
import { expectStep, pressTo } from './support/stepping.ts'

test.use({ preferences: { sidePanel: 'Code' }, contextOptions: { reducedMotion: 'reduce' } })

/** Returns the shortest trace from a step to a violation, and the branch that replays it. */
function counterexample({ protocol, scenario, builtIn }: RunModel, property: string, step: number, bounds = {}) {
  const { counterexample: trace } = new CounterexampleSearch(protocol, { scenario, step, property, bounds }).runFor(
    Number.POSITIVE_INFINITY,
  )
  const tree = BranchTree.of(protocol, scenario).addBranch({ parent: 0, ...trace.origin })
  return { trace, branch: new RunModel(tree.branch(1).scenario, builtIn) }
}

test('join(50) without succ.notify(n): the violated invariant, its counterexample, and restoring the line', async ({
  page,
}) => {
  await open(page, '#/chord/chord-join-50/10')
  const model = await modelOf('chord-join-50')
  const code = findPseudocodeLine(model.protocol.listing(model.scenario), 'stabilize.notify')?.line.text ?? ''
  const mutated = new RunModel(withPseudocodeLineVariant(model.scenario, 'stabilize.notify', 'out'), model.scenario)
  const result = modelChecker.result(page)
  const line = page.locator('[data-line="stabilize.notify"]')
  await modelChecker.mutateLine(page, code).focus()
  await page.keyboard.press('Enter')
  await page.keyboard.press('Enter')

  await test.step('the run stays at the same event, the line is struck through, and the final verdicts are compared', async () => {
    await expect(line.locator('s')).toHaveText(code)
    await expectNarration(page, mutated, 10)
    await showInvariants(page)
    const ideal = page.locator('[data-property="Ideal"]')
    await expect(ideal.locator('[data-end="written true"]')).toBeVisible()
    await expect(ideal.locator('[data-end="changed false"]')).toContainText('44, 50, 58')
    await expect(page.locator('[data-property="OrderedRing"] [data-end]')).toHaveCount(0)
    await expectNoViolations(page, 'a line left out')
    await page.setViewportSize({ width: 390, height: 844 })
    await showPanel(page, 'Checks')
    const problems = await page.evaluate(findLayoutProblems)
    expect(problems.filter((problem) => / on (?:text|control)/.test(problem))).toEqual([])
    await page.setViewportSize({ width: 1440, height: 900 })
  })

  await test.step('the shortest counterexample to a correct ring replays as a branch', async () => {
    await modelChecker.check(page, labelOf(model, 'Ideal')).click()
    await expect(result).toHaveAttribute('data-outcome', 'violated')
    await expect(result.locator('p[role="status"]')).toContainText(/\b3\b/)
    await expectNoViolations(page, 'a way to break it')
    await modelChecker.replay(page).click()
    await expect(common.branchMenu(page, 2, 2)).toBeVisible()
    await expectStep(page, 11)
    for (const step of [12, 13]) await pressTo(page, 'ArrowRight', step)
    const { branch, trace } = counterexample(mutated, 'Ideal', 10)
    expect(trace.steps).toHaveLength(3)
    await expect(result.getByRole('listitem').nth(2)).toHaveAttribute('aria-current', 'step')
    await expectNarration(page, branch, 13)
    // The successor pointer of node 44 skips node 50, and the figure marks it as wrong.
    await expect(page.locator('[data-tone="wrong"]')).toHaveAttribute('data-pointer', 'successor 44 58')
  })

  await test.step('the link reopens the counterexample', async () => {
    await page.waitForFunction(() => location.hash.split('/')[3] === '13')
    await page.reload()
    await waitUntilReady(page)
    await expectStep(page, 13)
    await expect(common.branchMenu(page, 2, 2)).toBeVisible()
    await showInvariants(page)
  })

  await test.step('with the line restored, there is no counterexample', async () => {
    await modelChecker.check(page, labelOf(model, 'Ideal')).click()
    await showPanel(page, 'Code')
    await modelChecker.restoreLine(page, code).click()
    await showInvariants(page)
    await expect(line.locator('s')).toHaveCount(0)
    await expect(result).toHaveAttribute('data-outcome', 'holds')
    await modelChecker.back(page).click()
    await expect(modelChecker.check(page, labelOf(model, 'Ideal'))).toBeFocused()
  })
})

test('with three clients and W = R = 2, the model checker finds a stale second get, and a search can be stopped and resumed', async ({
  page,
}) => {
  await open(page, '#/quorum/quorum-new-then-old/0')
  await showInvariants(page)
  const model = await modelOf('quorum-new-then-old')
  const result = modelChecker.result(page)
  await modelChecker.check(page, labelOf(model, 'Linearizable')).click()
  await expect(result).toHaveAttribute('data-outcome', 'violated')
  await expect(result.locator('p[role="status"]')).toContainText(/\b12\b/)
  await modelChecker.replay(page).click()
  await expect(common.branchMenu(page, 2, 2)).toBeVisible()
  await expectStep(page, 1)
  for (let step = 2; step <= 12; step++) await pressTo(page, 'ArrowRight', step)
  await expectNarration(page, counterexample(model, 'Linearizable', 0).branch, 12)
  await expect(page.locator('[data-property="Linearizable"]')).toHaveAttribute('data-holds', 'false')

  await open(page, '#/quorum/quorum-write-back/0')
  await showInvariants(page)
  const release = await delayRequests(page, /\/protocol-[\w-]+\.js$/)
  await modelChecker.check(page, labelOf(model, 'Linearizable')).click()
  await modelChecker.stop(page).click()
  release()
  await expect(result).toHaveAttribute('data-outcome', 'unfinished')
  await modelChecker.resume(page).click()
  // The state count is in the thousands, whether the search is still running or has finished.
  await expect(page.locator('div[data-outcome]:not([data-outcome="unfinished"])')).toContainText(/\d,\d{3}/)
})

test('an early timeout breaks a sloppy quorum, and the counterexample fires the timer before the writes arrive', async ({
  page,
}) => {
  await open(page, '#/quorum/quorum-sloppy/0')
  const buffer = Buffer.from(JSON.stringify(SLOPPY_PUT_DOCUMENT))
  await page.locator('input[type=file]').setInputFiles({ name: 'slow.json', mimeType: 'application/json', buffer })
  await expect(page).toHaveTitle(new RegExp(SLOPPY_PUT_DOCUMENT.title))
  await showInvariants(page)
  await loadProtocol('quorum')
  const model = new RunModel(read(SLOPPY_PUT_DOCUMENT))
  const result = modelChecker.result(page)
  await modelChecker.check(page, labelOf(model, 'EveryPutOnWReplicas')).click()
  await expect(result).toHaveAttribute('data-outcome', 'holds')
  await modelChecker.allowEarlyTimeout(page).click()
  await expect(result).toHaveAttribute('data-outcome', 'violated')
  await modelChecker.replay(page).click()
  await expectStep(page, 1)
  const { branch } = counterexample(model, 'EveryPutOnWReplicas', 0, { timeouts: 1 })
  await pressTo(page, 'ArrowRight', 2)
  expect(branch.recording.steps[1].kind).toBe('timer')
  await expectNarration(page, branch, 2)
  for (const step of [3, 4]) await pressTo(page, 'ArrowRight', step)
  await expect(page.locator('[data-property="EveryPutOnWReplicas"]')).toHaveAttribute('data-holds', 'false')
})

test('two-phase commit holds with two timeouts and one crash', async ({ page }) => {
  const result = modelChecker.result(page)
  await open(page, '#/custom/custom-two-phase-commit/0')
  await showInvariants(page)
  await modelChecker.check(page, 'Agreement').click()
  await expect(result).toHaveAttribute('data-outcome', 'holds')
  await modelChecker.allowCrash(page).click()
  const { protocol, scenario } = await modelOf('custom-two-phase-commit')
  const request = { scenario, step: 0, property: 'Agreement', bounds: { crashes: 1, timeouts: 2 } }
  const { states } = new CounterexampleSearch(protocol, request).runFor(Number.POSITIVE_INFINITY)
  await expect(result).toContainText(states.toLocaleString('en'))
  await expect(result).toHaveAttribute('data-outcome', 'holds')
})

test('a counterexample with a crash and a recovery replays in a user’s protocol', async ({ page }) => {
  const name = 'custom-two-phase-commit-broken'
  await open(page, `#/custom/${name}/0`)
  await showInvariants(page)
  await modelChecker.check(page, 'Agreement').click()
  const { trace, branch } = counterexample(await modelOf(name), 'Agreement', 0)
  await modelChecker.replay(page).click()
  await expectStep(page, trace.steps[0].step)
  for (const { step } of trace.steps.slice(1)) await pressTo(page, 'ArrowRight', step)
  await expectNarration(page, branch, trace.steps.at(-1).step)
  await expect(modelChecker.result(page).locator('[aria-current="step"]')).toBeInViewport()
})
