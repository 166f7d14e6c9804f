import type { Page } from '@playwright/test'

import { listLectureScreens } from '../../src/engine/lecture/lecture.ts'
import { LECTURE_IDS, publicLecture } from '../support/lectures.ts'
import { publicText } from '../support/scenarios.ts'
import { lecture } from './locators/presenting.ts'
import { findCollisions } from './support/findCollisions.ts'
import { enterPresenterMode, expect, open, openAsUser, test, waitUntilReady } from './support/fixtures.ts'
import { headlinePattern } from './support/headlinePattern.ts'
import { labContents } from './support/labContents.ts'
import { expectScreen, pressToNextScreen } from './support/lectures.ts'
import { withoutPainting } from './support/painting.ts'
import { lastStep } from './support/stepping.ts'

const LAPTOP = { width: 1366, height: 768 }
const PHONE = { width: 390, height: 844 }

// Opens every key step, and fails on text that overlaps, is cut off or is too small, and on a message over a node.
test.use({ viewport: LAPTOP, contextOptions: { reducedMotion: 'reduce' } })

/** Runs in the page. This is `waitUntilReady` in one round trip, which matters in thousands of steps. */
async function readStepWhenReady(): Promise<number> {
  const findReadyPage = () => document.querySelector<HTMLElement>('main[data-ready="true"]')
  while (!findReadyPage()?.checkVisibility()) await new Promise(requestAnimationFrame)
  document.body.getBoundingClientRect()
  await document.fonts.ready
  await new Promise((painted) => requestAnimationFrame(() => setTimeout(painted)))
  return Number(document.querySelector('main').dataset.step)
}

async function walkKeySteps(page: Page, mode: string): Promise<string[]> {
  const found: string[] = []
  const last = await lastStep(page)
  await page.keyboard.press('Home')
  for (let previous = -1; ; await page.keyboard.press('ArrowRight')) {
    const step = await page.evaluate(readStepWhenReady)
    if (step === previous) return [...found, `${mode}: the walk stops at step ${step} of ${last}`]
    found.push(...(await findCollisions(page, `${mode}, step ${step}`)))
    if (step === last) return found
    previous = step
  }
}

const scenarioOf = (route: string) => JSON.parse(publicText(route.split('/')[1]))
const routes = labContents.flatMap(({ places }) => places).filter((route) => scenarioOf(route).beats)

test.describe(() => {
  test.use({ keepsAppLoaded: true })

  for (const route of routes) {
    test(`nothing collides in the key steps of ${route}`, async ({ page }) => {
      await page.setViewportSize(LAPTOP)
      await openAsUser(page, `#/${route}/0/x/key-steps`)
      await expect.poll(() => page.title()).toContain(scenarioOf(route).title)
      const found = await withoutPainting(page, async () => {
        const onLaptop = await walkKeySteps(page, 'laptop')
        await enterPresenterMode(page)
        const presented = await walkKeySteps(page, 'presenter')
        await page.keyboard.press('Escape')
        await expect(page.locator('[data-mode="presenter"]')).toHaveCount(0)
        await page.setViewportSize(PHONE)
        return [...onLaptop, ...presented, ...(await walkKeySteps(page, 'phone'))]
      })
      expect(found).toEqual([])
    })
  }
})

// A lecture is shown on a projector in class, and students go through it again on their phones.
for (const [device, viewport] of Object.entries({ laptop: LAPTOP, phone: PHONE })) {
  for (const id of LECTURE_IDS) {
    test(`nothing collides in the screens of ${id} on a ${device}`, async ({ page }) => {
      test.slow()
      const file = await publicLecture(id)
      await page.setViewportSize(viewport)
      await open(page, `#/${id}`)
      await lecture.start(page).click()
      const found: string[] = []
      await withoutPainting(page, async () => {
        for (const [number, { section, stop, keyStep }] of listLectureScreens(file).entries()) {
          const shown = file.sections[section].stops[stop]?.beats[keyStep]
          // The previous screen stays until this one has loaded.
          await expectScreen(page, shown ? headlinePattern(shown.claim) : file.sections[section].title)
          await expect(page.locator('main[inert], [aria-busy=true]')).toHaveCount(0)
          await waitUntilReady(page)
          found.push(...(await findCollisions(page, `screen ${number + 1}`)))
          await pressToNextScreen(page, shown)
        }
      })
      expect(found).toEqual([])
    })
  }
}
