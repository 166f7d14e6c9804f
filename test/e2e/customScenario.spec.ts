import { loadProtocol } from '../../src/narration/registry.ts'
import { publicScenario, publicScenarioNames } from '../support/scenarios.ts'
import { common } from './locators/common.ts'
import { actions, forms } from './locators/manualActions.ts'
import { scenarios } from './locators/scenarios.ts'
import { expect, expectInvariant, open, test } from './support/fixtures.ts'
import { clickMoreAction } from './support/stageMenus.ts'
import { expectStep, lastStep } from './support/stepping.ts'

const NEW_TITLE = 'Two nodes'

test('a user builds a new ring on the page, renames it and reloads it', async ({ page }) => {
  await loadProtocol('chord')
  const { title } = publicScenario('chord-new')
  await open(page, '#/chord/chord-new')
  await expect(scenarios.emptyRing(page)).toBeVisible()
  await expect(scenarios.picker(page, title)).toHaveText(title)
  await actions.addNode(page).click()
  await forms.identifier(page).fill('10')
  await forms.addNode(page).getByRole('button').click()
  await expectStep(page, 1)
  await actions.join(page).click()
  await forms.newNode(page).fill('40')
  await forms.stabilization(page).selectOption('manual')
  await forms.join(page).getByRole('button').click()
  await page.keyboard.press('End')
  // An action at the end of the user's own scenario extends it instead of creating a branch.
  await expect(common.anyBranchMenu(page)).toHaveCount(0)
  await expect(page.locator('svg [data-node]')).toHaveCount(2)

  // The two nodes point to each other only after both have run their maintenance.
  await expectInvariant(page, 'Ideal', false)
  for (let round = 0; round < 2; round++) {
    await clickMoreAction(page, actions.maintain(page))
    await page.keyboard.press('End')
  }
  await expectInvariant(page, 'Ideal', true)
  await expect(common.anyBranchMenu(page)).toHaveCount(0)

  await scenarios.picker(page, title).click()
  await scenarios.renameItem(page).click()
  await scenarios.nameField(page).fill(NEW_TITLE)
  await scenarios.rename(page).click()
  await expect(scenarios.picker(page, NEW_TITLE)).toBeVisible()
  const steps = await lastStep(page)
  await page.reload()
  await expect(scenarios.picker(page, NEW_TITLE)).toBeVisible()
  await expect(page.locator('main')).toHaveAttribute('data-steps', String(steps))
})

test('one click replaces an open form with another, and Escape returns the focus to the button', async ({ page }) => {
  await open(page, '#/chord/chord-join-50/8')
  await actions.lookUp(page).click()
  await expect(forms.lookUp(page)).toBeVisible()
  await actions.join(page).click()
  await expect(forms.join(page)).toBeVisible()
  await expect(forms.lookUp(page)).toHaveCount(0)
  await page.keyboard.press('Escape')
  await expect(page.getByRole('form')).toHaveCount(0)
  await expect(actions.join(page)).toBeFocused()
})

test('the URL of each blank scenario opens it', async ({ page }) => {
  for (const name of publicScenarioNames.filter((name) => name.endsWith('-new'))) {
    const lab = name.replace('-new', '')
    await loadProtocol(lab)
    await open(page, `#/${lab}/${name}`)
    await expect(page.locator('main')).toHaveAttribute('data-lab', lab)
    await expect(scenarios.picker(page, publicScenario(name).title), name).toBeVisible()
  }
})
