import type { Page } from '@playwright/test'
import { formatRingCount, formatRingMembers } from '../../src/labs/chord/model/ringCycles.ts'
import { summarizeVariantsAtTimelinePosition } from '../../src/labs/chord/pages/variants/summarizeVariants.ts'
import { variantStepAtTimelinePosition } from '../../src/labs/chord/pages/variants/variantComparison.ts'
import {
  describeActionAtTimelinePosition,
  describeChordVariantStatuses,
} from '../../src/labs/chord/pages/variants/variantText.ts'
import { formatStepNumber } from '../../src/scene/stepNumber.ts'
import { comparisonOf } from '../unit/labs/chord/compare/support.ts'
import { dht, variants } from './locators/chord.ts'
import { common } from './locators/common.ts'
import { expect, open, test } from './support/fixtures.ts'
import { openFromTopicPage } from './support/header.ts'
import { modelOf } from './support/model.ts'
import { expectStep } from './support/stepping.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

const VARIANTS = ['lecture', 'paper', 'corrected'] as const
const TWO_RINGS = '#/chord/variants/chord-broken-two-rings'
const recordedPage = (page: Page) => page.locator('[data-recorded="true"]')
const column = (page: Page, variant: string) => page.locator(`[data-variant="${variant}"]`)

async function openVariants(page: Page, route: string) {
  await open(page, route)
  await expect(recordedPage(page)).toBeAttached()
}

async function expectPosition(page: Page, position: number) {
  await expect(recordedPage(page)).toHaveAttribute('data-position', String(position))
}

async function press(page: Page, key: string, position: number) {
  await page.keyboard.press(key)
  await expectPosition(page, position)
}

/** Returns the current step of each column. */
async function cursors(page: Page): Promise<number[]> {
  const found = VARIANTS.map((variant) => column(page, variant).getAttribute('data-cursor'))
  return (await Promise.all(found)).map(Number)
}

/** Presses a key `count` times inside the page, without painting the intermediate positions. Returns each frame. */
function framesWhilePressing(page: Page, key: string, count: number) {
  return recordedPage(page).evaluate(
    async (root: HTMLElement, [pressed, times]) => {
      // The order of a tag's attributes depends on the earlier steps, and is not part of the picture.
      const sortAttributes = (html) =>
        html.replace(/( [\w:-]+="[^"]*")+/g, (all) =>
          all
            .match(/ \S+="[^"]*"/g)
            .sort()
            .join(''),
        )
      const frame = () => ({
        position: Number(root.dataset.position),
        columns: [...root.querySelectorAll('[data-variant]')].map((item) => sortAttributes(item.innerHTML)).join('\n'),
      })
      const frames = [frame()]
      for (let i = 0; i < times; i++) {
        document.activeElement.dispatchEvent(
          new KeyboardEvent('keydown', { key: pressed, bubbles: true, cancelable: true }),
        )
        // React renders the effect of a key in a microtask.
        await Promise.resolve()
        frames.push(frame())
      }
      return frames
    },
    [key, count] as const,
  )
}

const modelOfPage = async (name = 'chord-broken-two-rings') => comparisonOf((await modelOf(name)).scenario)

async function expectSummary(page: Page, position: number) {
  await expect(page.getByTestId('summary')).toHaveText(
    describeChordVariantStatuses(summarizeVariantsAtTimelinePosition(await modelOfPage(), position)),
  )
}

async function expectAdjustments(page: Page, scenario, count: number) {
  const { notes } = (await comparisonOf(scenario)).columns[2]
  expect(notes).toHaveLength(count)
  for (const note of notes) await expect(column(page, 'corrected').locator('[data-adjustments]')).toContainText(note)
}

test('Zave, two rings: the keyboard steps to the failure of the paper variant and back', async ({ page }) => {
  await openVariants(page, TWO_RINGS)
  await expectPosition(page, 0)
  expect(await cursors(page)).toEqual([0, 0, 0])
  // Jump from action to action through both failures. The second failure breaks the ring of the paper variant.
  for (const position of [1, 10, 14, 20, 28]) await press(page, ']', position)
  await press(page, '[', 20)
  await press(page, 'End', 45)
  await expectSummary(page, 45)
  await press(page, 'Home', 0)
  await press(page, 'ArrowRight', 1)
  await press(page, 'ArrowLeft', 0)
  const forward = await framesWhilePressing(page, 'ArrowRight', 45)
  expect(forward.map(({ position }) => position)).toEqual([...Array(46).keys()])
  await expect(common.stepForward(page)).toBeDisabled()
  expect((await framesWhilePressing(page, 'ArrowLeft', 45)).reverse()).toEqual(forward)
})

test('three variants run one scenario: waiting, violations, the slider, and the table view', async ({ page }) => {
  const model = await modelOfPage()

  await test.step('a variant that has finished an action waits for the others', async () => {
    await openVariants(page, `${TWO_RINGS}/45`)
    await page.keyboard.press('[')
    await page.keyboard.press('ArrowRight')
    await expect(column(page, 'corrected')).toHaveAttribute('data-waits', 'true')
    await expect(column(page, 'paper')).not.toHaveAttribute('data-waits', 'true')
  })

  await test.step('a violated invariant links to its step, and the timeline marks that step', async () => {
    await openVariants(page, `${TWO_RINGS}/45`)
    const broken = column(page, 'paper').locator('[data-property="AtMostOneRing"]')
    await expect(broken).toHaveAttribute('data-state', 'violated')
    await expect(broken).toHaveAttribute('data-since', '38')
    for (const variant of ['lecture', 'corrected']) {
      const same = column(page, variant).locator('[data-property="AtMostOneRing"]')
      await expect(same).toHaveAttribute('data-state', 'holds')
    }
    const shownStep = formatStepNumber(model.columns[1].recording, 38)
    await expect(broken.getByRole('button')).toHaveAccessibleName(new RegExp(`\\b${shownStep}\\b`))
    await broken.getByRole('button').click()
    await expect(column(page, 'paper')).toHaveAttribute('data-cursor', '38')
    const position = await recordedPage(page).getAttribute('data-position')
    await expect(common.timeline(page).locator('p').first()).toHaveText(new RegExp(`^\\D*${position}\\D+45`))
    await expect(page.locator(`[data-lane="paper"] [data-broken="${position}"]`)).toBeAttached()
    await expect(page.locator('[data-lane="corrected"] [data-broken]')).toHaveCount(0)
    await expect(page.getByText(describeActionAtTimelinePosition(model, Number(position)))).toBeVisible()
    await page.keyboard.press('ArrowLeft')
    await expectSummary(page, Number(position) - 1)
  })

  await test.step('the slider moves along the shared timeline', async () => {
    await openVariants(page, TWO_RINGS)
    await expectPosition(page, 0)
    const slider = variants.positionSlider(page)
    await slider.focus()
    await press(page, 'ArrowRight', 1)
    const box = await slider.boundingBox()
    if (box === null) throw new Error('The slider is not drawn')
    await page.mouse.click(box.x + box.width - 9, box.y + 20)
    await expectPosition(page, 45)
    const valueText = await slider.getAttribute('aria-valuetext')
    expect(valueText).toMatch(/^\D*45\D+45/)
    expect(valueText).toContain(describeActionAtTimelinePosition(model, 45))
    await expect(page).toHaveURL(/chord-broken-two-rings\/45\/x$/)
  })

  await test.step('a URL with a position beyond the end opens the last position and is corrected', async () => {
    await openVariants(page, `${TWO_RINGS}/900`)
    await expectPosition(page, 45)
    await expect(page).toHaveURL(/chord-broken-two-rings\/45\/x$/)
  })

  await test.step('another scenario can be chosen, and the page lists the adjustments that it needed', async () => {
    await openVariants(page, TWO_RINGS)
    await variants.scenarioChoice(page).click()
    await page.locator('[data-scenario="chord-lost-notify"]').click()
    await expect(recordedPage(page)).toHaveAttribute('data-positions', '26')
    await expectAdjustments(page, (await modelOf('chord-lost-notify')).scenario, 1)
    // The page's shortcuts still work while the menu button has the focus.
    await press(page, 'ArrowRight', 1)
  })

  await test.step('the table view shows the rings and verdicts of the three variants', async () => {
    await openVariants(page, `${TWO_RINGS}/45`)
    await common.tableViewToggle(page).check()
    const frames = model.columns.map(({ recording }, i) => recording.frame(variantStepAtTimelinePosition(model, i, 45)))
    await expect(page.locator('[data-row="rings"] td')).toHaveText(
      frames.map((frame) => `${formatRingCount(frame)}: ${formatRingMembers(frame)}`),
    )
    await expect(page.locator('[data-row="AtMostOneRing"] td')).toHaveText([
      /^\D+$/,
      new RegExp(`^\\D+60\\D+${formatStepNumber(model.columns[1].recording, 38)}\\D*$`),
      /^\D+$/,
    ])
  })
})

test('the URL of the page, and its links into the lab', async ({ page }) => {
  await test.step('the scenario and the position survive a reload and a return from the lab', async () => {
    await openVariants(page, `${TWO_RINGS}/45`)
    await press(page, 'ArrowLeft', 44)
    await expect(page).toHaveURL(/variants\/chord-broken-two-rings\/44\/x$/)
    await page.reload()
    await expect(recordedPage(page)).toBeAttached()
    await expectPosition(page, 44)
    await column(page, 'paper').getByRole('link').click()
    await expectStep(page, 45)
    await expect(page).toHaveURL(/chord\/chord-broken-two-rings\/45\/x\w+$/)
    await page.goBack()
    await expectPosition(page, 44)
  })

  await test.step('the column of another variant opens as its own scenario, at its current step', async () => {
    await openVariants(page, `${TWO_RINGS}/45`)
    await expectPosition(page, 45)
    await column(page, 'corrected').getByRole('link').click()
    await expectStep(page, 34)
    await expect(dht.scenarioPicker(page)).toContainText((await modelOfPage()).columns[2].scenario.title)
  })

  await test.step('an invalid URL shows an error and the first scenario', async () => {
    await openVariants(page, '#/chord/variants/~broken/3')
    await expect(common.errorNotices(page)).toBeVisible()
    await expectPosition(page, 0)
    await expect(column(page, 'paper')).toBeVisible()
  })
})

test('the picker opens the page, which compares the open branch and keeps it in the URL', async ({ page }) => {
  await open(page, '#/chord/chord-join-50/16')
  await page.locator('svg [data-node="20"]').click({ button: 'right' })
  await common.crashItem(page).click()
  await expectStep(page, 17)
  await openFromTopicPage(page, '/chord/variants')
  await expect(recordedPage(page)).toBeAttached()
  await expect(page.getByRole('heading', { level: 2 })).toHaveText([...VARIANTS])
  await expectSummary(page, 0)
  await variants.scenarioChoice(page).click()
  await variants.openScenarioItem(page).click()
  const branch = (await modelOf('chord-join-50')).withActions({ do: 'crash', node: 20, at_step: 16 })
  await expectAdjustments(page, branch.scenario, 2)
  await page.keyboard.press('End')
  for (const variant of VARIANTS) {
    await expect(column(page, variant).locator('[data-node="20"]')).toHaveAttribute('data-standing', 'down')
  }
  // The URL updates after a short delay. Reloading earlier would restore the previous position.
  const position = await recordedPage(page).getAttribute('data-position')
  await expect(page).toHaveURL(new RegExp(`variants/~[\\w-]+/${position}$`))
  await page.reload()
  await expect(column(page, 'paper').locator('[data-node="20"]')).toHaveAttribute('data-standing', 'down')
})

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true })

  test('one variant is shown at a time, with a switch', async ({ page }) => {
    await openVariants(page, `${TWO_RINGS}/44`)
    await expect(column(page, 'lecture')).toBeVisible()
    await expect(column(page, 'paper')).toBeHidden()
    await page.locator('[data-variant-tab="paper"]').tap()
    await expect(column(page, 'paper')).toBeVisible()
    await expect(column(page, 'lecture')).toBeHidden()
    await common.stepForward(page).tap()
    await expectPosition(page, 45)
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(390)
  })
})
