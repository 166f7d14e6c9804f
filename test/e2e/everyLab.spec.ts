import { readFile } from 'node:fs/promises'
import type { Page } from '@playwright/test'
import { common } from './locators/common.ts'
import { messageMenu } from './locators/manualActions.ts'
import { scenarios } from './locators/scenarios.ts'
import {
  enterPresenterMode,
  expect,
  open,
  showPanel,
  showState,
  test,
  waitForPaint,
  waitUntilReady,
} from './support/fixtures.ts'
import { chooseByKeyboard, pressToolbarButton } from './support/keyboard.ts'
import { labContents, samplesByLab } from './support/labContents.ts'
import { expectStep, frameOf, lastStep } from './support/stepping.ts'
import { branchActionKinds } from './support/url.ts'

// Tests the interactions that all labs share, using the keyboard alone. Each lab's own spec tests what it displays.
test.use({ contextOptions: { reducedMotion: 'reduce' } })

const runs = samplesByLab<{ scenario: string; node?: string }>(
  {
    chord: { scenario: 'chord-join-50', node: '15' },
    overlays: { scenario: 'overlays-can-join', node: '12' },
    tiers: { scenario: 'tiers-request', node: 'w1' },
    quorum: { scenario: 'quorum-put-k14', node: 'N1' },
    mesos: { scenario: 'mesos-two-frameworks', node: 'S1' },
    mapreduce: { scenario: 'mapreduce-word-count', node: 'w1' },
    // The first scenario of this lab ends after fewer than eight steps.
    threads: { scenario: 'threads-philosophers' },
    custom: { scenario: 'custom-two-phase-commit', node: 'P1' },
    spark: { scenario: 'spark-dependencies', node: 'E1' },
    // The Chord node of machine w1.
    stack: { scenario: 'stack-word-count', node: '20' },
  },
  (first) => ({ scenario: first }),
)

/** Threads share one machine, so no network can drop their messages and there is no node to crash. */
const LABS_WITHOUT_FAULTS = ['threads']

/**
 * The first key step of the exported run with its delayed message, for the labs where it is not step 0. It is the
 * delay itself if no written key step comes before it.
 */
const FIRST_KEY_STEPS: Partial<Record<string, number>> = { mesos: 8, mapreduce: 2, spark: 3, stack: 29 }

const step = async (page: Page) => Number(await page.locator('main').getAttribute('data-step'))
const narration = (page: Page) => common.narration(page)

async function press(page: Page, key: string) {
  const before = await step(page)
  await page.keyboard.press(key)
  await expect(page.locator('main')).not.toHaveAttribute('data-step', String(before))
}

/** Steps forward until the State panel lists a message in flight. */
async function toMessages(page: Page) {
  await showState(page)
  // MapReduce lists messages in flight only in the state of a selected node.
  if ((await page.locator('main[data-lab=mapreduce]').count()) > 0) await common.stage(page).press('ArrowDown')
  // In a user's protocol, an action waits until all four nodes have run onStart.
  if ((await page.locator('main[data-lab=custom]').count()) > 0)
    while ((await step(page)) < 4) await press(page, 'ArrowRight')
  do await press(page, 'ArrowRight')
  while ((await page.locator('[data-flying]').count()) === 0)
}

for (const [lab, { scenario, node }] of runs) {
  const hasFaults = !LABS_WITHOUT_FAULTS.includes(lab)
  const start = `#/${lab}/${scenario}/0`

  test(`${lab}: stepping, presenter mode, manual actions and the phone layout`, async ({ page }) => {
    await test.step('the lab’s URL opens its first scenario, which steps', async () => {
      await page.goto(`./#/${lab}`)
      await waitUntilReady(page)
      const { first } = labContents.find((contents) => contents.lab === lab)
      await expect(page).toHaveURL(new RegExp(`#/${lab}/${first}/\\d+`))
      await expect(page.locator('[data-figure] svg').first()).toBeVisible()
      const opening = await narration(page).innerText()
      await press(page, 'ArrowRight')
      await expect(narration(page)).not.toHaveText(opening)
    })

    await test.step('steps forward and back through the same frames, and scrubs to them', async () => {
      await open(page, start)
      const frames: string[] = []
      const steps: number[] = []
      for (let i = 0; i < 8; i++) {
        frames.push(await frameOf(page))
        steps.push(await step(page))
        await press(page, 'ArrowRight')
      }
      expect(new Set(frames).size).toBe(frames.length)
      for (let i = 7; i >= 0; i--) {
        await press(page, 'ArrowLeft')
        expect(await step(page)).toBe(steps[i])
        expect(await frameOf(page)).toBe(frames[i])
      }
      // The scrubber of a long run shows only the steps near the cursor, and an overview shows the rest.
      const isLong = (await page.locator('[data-overview]').count()) > 0
      await press(page, isLong ? 'ArrowRight' : 'End')
      await waitForPaint(page)
      const track = await page.locator('[data-scrubber]').boundingBox()
      if (track === null) throw new Error('there is no scrubber')
      await page.mouse.click(track.x + 1, track.y + track.height / 2)
      await expectStep(page, 0)
      expect(await frameOf(page)).toBe(frames[0])
    })

    await test.step('presenter mode shows the narration, steps forward, and shows the pseudocode on a key press', async () => {
      await open(page, start)
      await press(page, 'ArrowRight')
      await press(page, 'ArrowRight')
      await enterPresenterMode(page)
      await expect(narration(page)).toBeVisible()
      const code = common.pseudocode(page)
      await expect(code).toHaveCount(0)
      await page.keyboard.press('c')
      await expect(code).toBeVisible()
      await expect(common.invariants(page)).toHaveCount(0)
      await press(page, 'ArrowRight')
      await page.keyboard.press('Escape')
      await expect(page.locator('[data-mode="presenter"]')).toHaveCount(0)
    })

    if (hasFaults)
      await test.step('a message is dropped by keyboard, and the branch menu returns to the original run', async () => {
        await open(page, start)
        await toMessages(page)
        const here = await step(page)
        await page.locator('[data-flying]').first().focus()
        await page.keyboard.press('Enter')
        await chooseByKeyboard(page, common.dropItem(page))
        await expectStep(page, here + 1)
        await expect.poll(() => branchActionKinds(page)).toEqual(['drop'])
        const dropped = await narration(page).innerText()
        await common.branchMenu(page, 2, 2).focus()
        await page.keyboard.press('Enter')
        await common.branchItem(page, 1).focus()
        await page.keyboard.press('Enter')
        await expect(common.branchMenu(page, 1, 2)).toBeVisible()
        await expect(narration(page)).not.toHaveText(dropped)
      })

    if (hasFaults)
      await test.step('a node is crashed by keyboard, and the run still ends', async () => {
        await open(page, start)
        await press(page, 'ArrowRight')
        await press(page, 'ArrowRight')
        await showState(page)
        const figure = common.stage(page)
        await figure.focus()
        await page.keyboard.press('ArrowDown')
        const chosen = node === undefined ? page.locator('[data-inspected]') : common.nodePanel(page, node)
        for (let tries = 0; tries < 60 && (await chosen.count()) === 0; tries++) await page.keyboard.press('ArrowDown')
        await expect(chosen.first()).toBeAttached()
        await page.keyboard.press('Enter')
        await pressToolbarButton(page, common.crashButton(page))
        await expect.poll(() => branchActionKinds(page)).toEqual(['drop', 'crash'])
        const steps = await lastStep(page)
        await page.keyboard.press('End')
        await expectStep(page, steps)
        // The branch of the dropped message is still there.
        await expect(page.locator(`section[data-steps="${steps}"]`)).toHaveAttribute('data-branch', '2')
      })

    await test.step('on a phone, the step button and the panels work, and nothing overflows the page', async () => {
      await open(page, start)
      await page.setViewportSize({ width: 390, height: 844 })
      await common.stepForward(page).click()
      await expect(page.locator('main')).not.toHaveAttribute('data-step', '0')
      const seen = new Set<string>()
      for (const panel of ['Code', 'State', 'Checks'] as const) {
        await showPanel(page, panel)
        const pane = common.sidebar(page).locator('[data-pane]')
        await expect(pane).toHaveCount(1)
        seen.add(await pane.innerText())
      }
      expect(seen.size).toBe(3)
      expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(390)
    })
  })

  test(`${lab}: a reload and the exported file give the same frame`, async ({ page }) => {
    await open(page, start)
    if (hasFaults) {
      await toMessages(page)
      await page.locator('[data-flying]').first().focus()
      await page.keyboard.press('Enter')
      await chooseByKeyboard(page, messageMenu.anyDelay(page).first())
      // A link keeps neither the selected node nor the focused message. A click on the background clears both.
      const figure = page.locator('[data-stage] [role=group][tabindex="0"]').first()
      await figure.focus()
      await figure.dispatchEvent('click')
    }
    await press(page, 'ArrowRight')
    const frame = await frameOf(page)
    const here = await step(page)
    const title = await narration(page).textContent()
    await page.waitForFunction(() => location.hash.split('/')[3] === document.querySelector('main')?.dataset.step)
    await page.reload()
    await waitUntilReady(page)
    await expectStep(page, here)
    // The panel is remembered, but not its tab.
    if (hasFaults) await showState(page)
    expect(await frameOf(page)).toBe(frame)

    const download = page.waitForEvent('download')
    await common.shareMenu(page).click()
    await scenarios.exportItem(page).click()
    const file = await (await download).path()
    await page.locator('input[type="file"]').setInputFiles({
      name: 'exported.json',
      mimeType: 'application/json',
      buffer: await readFile(file),
    })
    if (hasFaults) await expect(common.editedBadge(page)).toBeVisible()
    await page.locator('main[data-recording=false]').waitFor()
    // A long run opens at its first key step, and the headlines replace the sentences of the steps.
    await expectStep(page, FIRST_KEY_STEPS[lab] ?? 0)
    if (await page.locator('main [data-pace="keySteps"]').count()) await page.keyboard.press('b')
    await page.keyboard.press('Home')
    await expectStep(page, 0)
    while ((await step(page)) < here) await press(page, '>')
    expect(await narration(page).textContent()).toBe(title)
  })
}
