import type { Page } from '@playwright/test'
import { common } from './locators/common.ts'
import { layerFigures, stack } from './locators/stack.ts'
import { expectNoViolations } from './support/accessibility.ts'
import { enterPresenterMode, expect, open, test } from './support/fixtures.ts'
import { expectStep } from './support/stepping.ts'

test.use({ preferences: { sidePanel: 'State' }, contextOptions: { reducedMotion: 'reduce' } })

const RUN = '#/stack/stack-word-count'

const expectLab = (page: Page, lab: string) =>
  expect(page.locator(`main[data-lab=${lab}][data-recording=false]:not([inert])`)).toBeVisible()

test('each layer opens in its own lab at the same step, and returning to the stack keeps the step reached there', async ({
  page,
}) => {
  // A phone has the least space for the back button, and the fewest elements for axe to check.
  await page.setViewportSize({ width: 390, height: 844 })
  await open(page, `${RUN}/300/x`)
  await expectLab(page, 'stack')
  const main = page.getByRole('main')
  let step = 300
  for (const [i, [layer, figure]] of Object.entries(layerFigures).entries()) {
    const zoom = stack.openLayer(page, layer)
    await zoom.click()
    await expect(figure(page)).toBeVisible()
    await expectStep(page, step)
    await page.keyboard.press('ArrowRight')
    await expect(main).not.toHaveAttribute('data-step', String(step))
    await expect(stack.otherLayerNarration(page)).toHaveCount(0)
    step = Number(await main.getAttribute('data-step'))
    await expectNoViolations(page, `inside ${layer}`)
    if (i % 2 === 0) await page.keyboard.press('Escape')
    else await stack.backToStack(page).click()
    await expect(zoom).toBeFocused()
    await expectStep(page, step)
  }
})

test('a link opens a layer, a crash there affects the whole stack, and Back and presenter mode keep the layer open', async ({
  page,
}) => {
  await open(page, `${RUN}/300/x/in-chord`)
  await expectLab(page, 'chord')
  await page.locator('[data-stage] svg [data-node="140"]').first().click({ button: 'right' })
  await stack.crashMachineItem(page, 'w5').click()
  await expect(page.locator('[data-stage]')).toContainText(stack.machineCrashed('w5'))
  await page.keyboard.press('Escape')
  await expectLab(page, 'stack')
  await expect(common.branchMenu(page, 2, 2)).toHaveAccessibleName(/w5/)
  await page.goBack()
  await expectLab(page, 'chord')
  await expect(page).toHaveURL(/\/304\/.*\/in-chord$/)
  await enterPresenterMode(page)
  await page.keyboard.press('Escape')
  await expectLab(page, 'stack')
  await expect(page.getByRole('banner')).toBeHidden()
  await open(page, `${RUN}/300/x/in-raft`)
  await expect(page.locator('article[data-kind]')).toContainText('raft')
})
