import { whatIf } from './locators/analysis.ts'
import { common } from './locators/common.ts'
import { expectNoViolations } from './support/accessibility.ts'
import { expect, open, present, ready, showState, test } from './support/fixtures.ts'
import { expectNarration, labelOf, modelOf, plainNarration } from './support/model.ts'
import { expectStep } from './support/ring.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

const RUN = '#/quorum/quorum-new-then-old/12'

test('of 24 orders half end with the old answer: one is pointed at, entered and stepped through', async ({
  page,
}) => {
  await open(page, RUN)
  await showState(page)
  await whatIf.open(page).click()
  const narration = common.narration(page)
  const [fresh, old] = [':not([data-broken])', '[data-broken]'].map((state) =>
    page.locator(`section[data-outcome]${state} [data-order]`),
  )
  await expect(narration).toHaveText(/\b12\b.*\b24\b.*\b12\b/)
  const model = await modelOf('quorum-new-then-old')
  await expect(fresh).toHaveCount(12)
  await expect(old).toHaveCount(12)
  await expect(
    page
      .getByRole('row')
      .filter({ hasText: labelOf(model, 'Linearizable') })
      .filter({ hasText: /NIL.*12/ }),
  ).toBeAttached()
  await expectNoViolations(page, 'what could happen')

  // Pointing numbers the messages on the figure and on the timeline.
  await old.first().hover()
  await expect(page.locator('[data-stage] [data-arrives]')).toHaveCount(4)
  const [read] = model.recording.inFlightAt(12).filter(({ message }) => message.kind === 'read')
  await expect(page.locator(`[data-stage] [data-message="${read.id}"]`)).toHaveText(/1$/)
  await expect(page.locator('[data-part="timeline"] [data-arrives]')).toHaveText(['1', '2', '3', '4'])

  await fresh.first().click()
  await expect(page.locator('[data-futures]')).toHaveCount(0)
  await expect(common.branchMenu(page, 2, 2)).toBeVisible()
  await expectStep(page, 12)
  for (let step = 13; step <= 16; step++) {
    await page.keyboard.press('ArrowRight')
    await expectStep(page, step)
  }
  await expect(plainNarration(page)).toHaveText(/N3\b.*\b1\b.*\bbob\b/)
  await page.keyboard.press('End')
  // The second get returns the value of the first, so its milestone is a numbered repetition.
  await expect(page.locator('[data-milestone]').filter({ hasText: /\b1 \(2\)/ })).toBeVisible()
  await expect(page.locator('[data-property="Linearizable"]')).toHaveAttribute('data-holds', 'true')

  // The address holds the branch.
  const steps = await page.locator('main').getAttribute('data-steps')
  await page.waitForFunction(
    () => location.hash.split('/')[3] === document.querySelector('main')?.dataset.step,
  )
  await page.reload()
  await ready(page)
  await expect(page.locator('main')).toHaveAttribute('data-steps', String(steps))
  await expect(common.branchMenu(page, 2, 2)).toBeVisible()
})

test('by keyboard: W asks, Tab and arrows choose an order, Enter goes that way, Escape closes', async ({
  page,
}) => {
  await open(page, RUN)
  await page.keyboard.press('w')
  await expect(page.locator('[data-futures="done"]')).toBeFocused()
  await page.keyboard.press('Escape')
  await expect(page.locator('[data-futures]')).toHaveCount(0)
  await expectNarration(page, await modelOf('quorum-new-then-old'), 12)
  await page.keyboard.press('w')
  await expect(page.locator('[data-futures="done"]')).toBeFocused()
  await page.keyboard.press('Tab')
  await page.keyboard.press('Tab')
  await page.keyboard.press('End')
  await expect(page.locator('[data-order]').last()).toBeFocused()
  await expectStep(page, 12)
  await page.keyboard.press('Enter')
  await expect(common.branchMenu(page, 2, 2)).toBeVisible()
})

test('presented, no word of it is smaller than 27 pixels', async ({ page }) => {
  await page.setViewportSize({ width: 1920, height: 1080 })
  await open(page, RUN)
  await present(page)
  await page.keyboard.press('w')
  await page.locator('[data-futures="done"] [data-order]').first().hover()
  const sizes = await page
    .locator('[data-futures] :is(h3, li, p, bdi, button:not([data-order], [aria-label]))')
    .evaluateAll((parts: HTMLElement[]) =>
      parts.map((part) => Number.parseFloat(getComputedStyle(part).fontSize) * (part.currentCSSZoom ?? 1)),
    )
  expect(Math.min(...sizes)).toBeGreaterThanOrEqual(27)
})

test('a finger points first and then enters; going on closes what was asked', async ({ browser }) => {
  const context = await browser.newContext({
    viewport: { width: 390, height: 844 },
    hasTouch: true,
    isMobile: true,
    reducedMotion: 'reduce',
  })
  const page = await context.newPage()
  await open(page, RUN)
  await page.keyboard.press('w')
  const first = page.locator('[data-order]').first()
  await first.tap()
  await expect(page.locator('[data-stage] [data-arrives]')).toHaveCount(4)
  await first.tap()
  await expect(page.locator('[data-branch="1"]')).toBeAttached()
  await page.keyboard.press('w')
  await expect(page.locator('[data-futures]')).toBeVisible()
  await page.keyboard.press('ArrowRight')
  await expect(page.locator('[data-futures]')).toHaveCount(0)
  await context.close()
})
