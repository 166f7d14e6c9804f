import { LABS } from '../../src/labs/registry.ts'
import { selectors } from '../e2e/locators/browsers.ts'
import { hashOf } from '../e2e/support/model.ts'
import type { App } from './support/app.ts'
import { expect, inEachBrowser, test } from './support/fixtures.ts'
import { expectSameImage, expectSameScreen } from './support/visualComparison.ts'

/** Replaces a lab's first scenario. That of `custom` is too short, and gossip also covers random choices and timers. */
const SCENARIOS: Partial<Record<string, string>> = { custom: 'custom-gossip' }
/** By this step, every tested scenario has messages in flight or changed state. */
const FIRST_STEP = 6
/** An exported PNG has two pixels per CSS pixel. */
const EXPORT_SCALE = 2

/** Opens a run, steps forward twice and back once, and returns the steps that it showed. */
async function openAndStep(app: App, route: string): Promise<number[]> {
  await app.open(`${route}/${FIRST_STEP}/x`)
  await app.waitFor(selectors.recordedRun)
  const steps = [await app.step()]
  for (const key of ['ArrowRight', 'ArrowRight', 'ArrowLeft'] as const) steps.push(await app.stepWith(key))
  await app.settle()
  return steps
}

inEachBrowser(() => {
  for (const { id, firstScenario } of LABS) {
    const scenario = SCENARIOS[id] ?? firstScenario
    test(`${id} steps, exports and presents as in Chromium, and has the same hash as in Node.js`, async ({
      app,
      reference,
    }) => {
      const apps = [app, reference]

      await test.step('arrow keys step through the run', async () => {
        const [steps, expected] = await Promise.all(apps.map((app) => openAndStep(app, `${id}/${scenario}`)))
        expect(steps).toEqual(expected)
        expect(await app.text(selectors.narration)).toBe(await reference.text(selectors.narration))
      })

      await test.step('the hash is the same as in Node.js', async () => {
        const hash = await hashOf(scenario)
        await app.runCommand('about-run')
        expect(await app.text(selectors.runHash)).toBe(hash)
        await app.closeDialog()
      })

      // Browsers break the sentence into lines differently, so the images are compared below it. See export.spec.ts.
      await test.step('the exported figure looks the same', async () => {
        const [stage, figure] = [await reference.rect(selectors.stage), await reference.rect(selectors.figure)]
        const exportBoth = () => Promise.all([app.exportPng(), reference.exportPng()])
        const region = { x: 0, y: EXPORT_SCALE * (figure.y - stage.y), width: Infinity, height: Infinity }
        // WebKit rounds line heights down, which shifts the last rows of a long list by a few pixels.
        await expectSameImage('exported PNG', exportBoth, { blockSize: 64, tolerance: 45, region })
      })

      await test.step('presenter mode looks the same', async () => {
        await Promise.all(apps.map((app) => app.present()))
        const region = {
          ...(await reference.rect(selectors.figure)),
          x: 0,
          width: Infinity,
          height: Infinity,
        }
        await expectSameScreen('presenter mode', app, reference, { blockSize: 32, tolerance: 30, region })
      })
    })
  }
})
