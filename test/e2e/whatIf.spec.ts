import { whatIf } from './locators/analysis.ts'
import { common } from './locators/common.ts'
import { expectNoViolations } from './support/accessibility.ts'
import {
  enterPresenterMode,
  expect,
  expectInvariant,
  open,
  showState,
  test,
  waitUntilReady,
} from './support/fixtures.ts'
import { expectNarration, labelOf, modelOf, plainNarration } from './support/model.ts'

test.use({ preferences: { sidePanel: 'State' }, contextOptions: { reducedMotion: 'reduce' } })

const RUN = '#/quorum/quorum-new-then-old/12'

test('12 of the 24 delivery orders return the old value, and an outcome can be previewed, watched and stepped through', async ({
  page,
}) => {
  await open(page, RUN)
  await showState(page)
  await whatIf.open(page).click()
  const narration = common.narration(page)
  const [fresh, old] = [':not([data-broken])', '[data-broken]'].map((state) =>
    page.locator(`[data-futures] [data-outcome]${state}`),
  )
  await expect(narration).toHaveText(/\b12\b.*\b24\b.*\b12\b/)
  const model = await modelOf('quorum-new-then-old')
  await expect(fresh).toHaveAttribute('data-outcome', '12')
  await expect(old).toHaveAttribute('data-outcome', '12')
  await expect(old).toContainText(labelOf(model, 'Linearizable'))
  await expect(old.getByRole('heading')).toContainText('NIL')
  await whatIf.showTable(page).click()
  await expect(page.getByRole('row').filter({ hasText: labelOf(model, 'Linearizable') })).toContainText(/NIL.*12/)
  await expectNoViolations(page, 'what could happen')

  // Hovering over an outcome numbers the messages in the figure.
  await old.hover()
  await expect(page.locator('[data-stage] [data-arrives]')).toHaveCount(4)
  const [read] = model.recording.inFlightAt(12).filter(({ message }) => message.kind === 'read')
  await expect(page.locator(`[data-stage] [data-message="${read.id}"]`)).toHaveText(/1$/)

  await whatIf.watch(fresh).click()
  await expect(page.locator('[data-futures]')).toHaveCount(0)
  await expect(common.branchMenu(page, 2, 2)).toBeVisible()
  // The branch plays automatically.
  await expect(page.locator('main')).toHaveAttribute('data-step', /^1[4-9]$/)
  await common.stepSlider(page).fill('16')
  await expect(plainNarration(page)).toHaveText(/N3\b.*\b1\b.*\bbob\b/)
  await page.keyboard.press('End')
  await expectInvariant(page, 'Linearizable', true)

  // The URL contains the branch.
  const steps = await page.locator('main').getAttribute('data-steps')
  await page.waitForFunction(() => location.hash.split('/')[3] === document.querySelector('main')?.dataset.step)
  await page.reload()
  await waitUntilReady(page)
  await expect(page.locator('main')).toHaveAttribute('data-steps', String(steps))
  await expect(common.branchMenu(page, 2, 2)).toBeVisible()
})

test('W opens what-if, the arrow keys, Home and End choose an order, Enter plays it, and Escape closes the panel', async ({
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
  for (const key of ['Tab', 'Tab']) await page.keyboard.press(key)
  const select = whatIf.order(page).first()
  await expect(select).toBeFocused()
  const order = page.locator('[data-order]').first()
  const before = await order.getAttribute('data-order')
  for (const [key, value] of Object.entries({ End: '11', Home: '0', ArrowDown: '1' })) {
    await page.keyboard.press(key)
    await expect(select).toHaveValue(value)
  }
  await expect(order).not.toHaveAttribute('data-order', before)
  await page.keyboard.press('Enter')
  await expect(common.branchMenu(page, 2, 2)).toBeVisible()
})

test('in presenter mode, all what-if text is at least 27 pixels', async ({ page }) => {
  await page.setViewportSize({ width: 1920, height: 1080 })
  await open(page, RUN)
  await enterPresenterMode(page)
  await page.keyboard.press('w')
  await page.locator('[data-futures="done"] summary').first().click()
  const sizes = await page
    .locator('[data-futures] :is(h3, li, p, bdi, button:not([data-order], [aria-label]))')
    .evaluateAll((parts: HTMLElement[]) =>
      parts.map((part) => Number.parseFloat(getComputedStyle(part).fontSize) * (part.currentCSSZoom ?? 1)),
    )
  expect(Math.min(...sizes)).toBeGreaterThanOrEqual(27)
})

test('a tap previews an outcome, its button plays it, and stepping forward closes the panel', async ({ browser }) => {
  const context = await browser.newContext({
    viewport: { width: 390, height: 844 },
    hasTouch: true,
    isMobile: true,
    reducedMotion: 'reduce',
  })
  const page = await context.newPage()
  await open(page, RUN)
  await page.keyboard.press('w')
  const first = page.locator('[data-futures] [data-outcome]').first()
  await first.getByRole('heading').tap()
  await expect(page.locator('[data-stage] [data-arrives]')).toHaveCount(4)
  await whatIf.watch(first).tap()
  await expect(page.locator('[data-branch="1"]')).toBeAttached()
  await common.stepSlider(page).fill('12')
  await page.locator('main').focus()
  await page.keyboard.press('w')
  await expect(page.locator('[data-futures]')).toBeVisible()
  await page.keyboard.press('ArrowRight')
  await expect(page.locator('[data-futures]')).toHaveCount(0)
  await context.close()
})
