import type { Page } from '@playwright/test'
import { getCrashEffectsOnLayers } from '../../src/labs/stack/model/crashEffects.ts'
import { machineOutagesOf } from '../../src/labs/stack/model/outages.ts'
import { buildCombinedSystemsViewModel } from '../../src/labs/stack/model/stackViewModel.ts'
import { common } from './locators/common.ts'
import { stack } from './locators/stack.ts'
import { expect, open, showPanel, test } from './support/fixtures.ts'
import { changeSettings } from './support/header.ts'
import { findLayoutProblems } from './support/layoutProblems.ts'
import { modelOf, plainNarration, type RunModel } from './support/model.ts'
import { expectSameHash } from './support/sameHash.ts'

test.use({ preferences: { sidePanel: 'State' }, contextOptions: { reducedMotion: 'reduce' } })

const recorded = (page: Page) => page.locator('main[data-recording=false]').waitFor()

async function toEnd(page: Page) {
  await recorded(page)
  await stack.figure(page).press('End')
}

/** Returns a row of the table of failure costs, as the model computes it. */
function costAt({ recording, scenario }: RunModel, step: number, layer: string) {
  const picture = buildCombinedSystemsViewModel(recording.frame(step), scenario.config, machineOutagesOf(recording)[0])
  return getCrashEffectsOnLayers(picture).find((cost) => cost.layer === layer)
}

test('the stack runs to get("rose") → 4 with the same hash as in Node.js, and a crash by keyboard creates a branch that survives a reload', async ({
  page,
}) => {
  await open(page, '#/tiers/stacks')
  await stack.linkFromTiers(page).click()
  await toEnd(page)
  await expect(page.locator('[data-request]')).toContainText(/rose\W+4/)
  await expect(page.locator('[data-active-layer]')).toHaveAttribute('data-active-layer', 'quorum')
  await expectSameHash(page, 'stack-word-count')

  const owner = page.locator('[data-machine=w5]')
  await page.locator('[data-cell="mesos w5"]').click()
  await page.keyboard.press('ArrowDown')
  await page.keyboard.press('Enter')
  await stack.crashButton(page, 'w5').press('Enter')
  await expect(owner).toHaveAttribute('data-is', 'dead')
  await expect(page.locator('[data-row=hdfs]')).toHaveAttribute('data-unnoticed', 'true')
  await expect(page).not.toHaveURL(/stack-word-count\/\d+(\/x\w*)?$/)
  await page.waitForFunction(() => location.hash.split('/')[3] === document.querySelector('main')?.dataset.step)
  await page.reload()
  await recorded(page)
  await expect(owner).toHaveAttribute('data-is', 'dead')

  await toEnd(page)
  await expect(page.locator('[data-cell="quorum w2"] [data-is=again]')).toHaveText('rose 4')
  const calm = await modelOf('stack-word-count')
  const crashed = calm.withActions({ do: 'crash', node: 'w5', at_step: calm.lastStep })
  const costOf = (layer: string) => costAt(crashed, crashed.lastStep, layer)
  await showPanel(page, 'State', 'Layers')
  await expect(page.locator('[data-cost=mapreduce]')).toContainText(costOf('mapreduce').why)
  // The headline below belongs to Key steps mode.
  if ((await page.locator('[data-pace=events]').count()) > 0) await page.keyboard.press('b')
  await page.locator('[data-cost=mesos]').getByRole('button').click()
  const noticed = costOf('mesos').detectionStep.index
  await expect(page.locator('main')).toHaveAttribute('data-step', String(noticed))
  await expect(plainNarration(page)).toHaveText(
    crashed.explanation.keySteps.find(({ step }) => step === noticed).headline,
  )
  await stack.restart.perform(page)
  const restarted = crashed.withActions({ do: 'recover', node: 'w5', at_step: noticed })
  await expect(page.locator('[data-cost=hdfs]')).toContainText(costAt(restarted, restarted.lastStep, 'hdfs').why)
})

test.describe('by touch', () => {
  test.use({ hasTouch: true })

  test('eight machines run a job and answer a get, and fit a small screen', async ({ page }) => {
    await open(page, '#/stack/stack-word-count/0')
    for (const count of [7, 8]) {
      await changeSettings(page, () => stack.moreMachines(page).tap())
      await expect(page.locator('[data-machine]')).toHaveCount(count)
    }
    await toEnd(page)
    await common.moreActions(page).first().tap()
    await stack.get.opener(page).tap()
    await stack.get.field(page, 'key').fill('let')
    await page.keyboard.press('Enter')
    await toEnd(page)
    await expect(page.locator('[data-request]')).toContainText(/let\W+2/)
    await page.setViewportSize({ width: 390, height: 844 })
    expect(await page.evaluate(findLayoutProblems)).toEqual([])
    const cell = page.locator('[data-cell="hdfs w7"]')
    await cell.tap()
    await expect(stack.crashButton(page, 'w7')).toBeVisible()
  })
})
