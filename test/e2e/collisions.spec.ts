import type { Page } from '@playwright/test'
import { listLectureScreens } from '../../src/engine/lecture/lecture.ts'
import { LECTURE_IDS, publicLecture } from '../support/lectures.ts'
import { publicText } from '../support/scenarios.ts'
import { lecture } from './locators/presenting.ts'
import { findCollisions } from './support/findCollisions.ts'
import { findUnreadableActivity } from './support/findUnreadableActivity.ts'
import { enterPresenterMode, expect, open, openAsUser, test, waitUntilReady } from './support/fixtures.ts'
import { headlinePattern } from './support/headlinePattern.ts'
import { labContents } from './support/labContents.ts'
import { findLayoutShifts, KNOWN_SHIFTS } from './support/layoutShifts.ts'
import { expectScreen, pressToNextScreen } from './support/lectures.ts'
import { withoutPainting } from './support/painting.ts'
import { createQuestionShiftFinder } from './support/questionShifts.ts'
import { lastStep } from './support/stepping.ts'

const LAPTOP = { width: 1366, height: 768 }
const PHONE = { width: 390, height: 844 }

const PROJECTOR = { width: 1280, height: 720 }
const LECTURE_HALL = { width: 1920, height: 1080 }
/** The single steps that are checked for layout shifts, before the key steps. `LAYOUT=all` checks every step. */
const SINGLE_STEPS = process.env.LAYOUT === 'all' ? Number.POSITIVE_INFINITY : 5

// Opens every key step, and fails on text that overlaps, is cut off or is too small, on a message over a node, and on a
// fixed element that moves while a lecturer steps.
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
const routes = labContents.flatMap(({ places }) => places)

const presenterMode = (page: Page) => page.locator('[data-mode="presenter"]')

/** Opens a lesson. The app stays loaded, so the previous lesson shows until the window title changes. */
async function openLesson(page: Page, route: string, mode: 'key-steps' | 'all-messages') {
  await openAsUser(page, `#/${route}/0/x/${mode}`)
  await expect.poll(() => page.title()).toContain(scenarioOf(route).title)
  await lastStep(page)
  if (mode === 'key-steps') await expect(page.locator('[data-pace]:not([data-pace="keySteps"])')).toHaveCount(0)
}

/** Opens the lesson during a presentation, as a lecture does. A challenge then keeps its goal panel closed. */
async function findShiftsInLectureHall(page: Page, route: string): Promise<string[]> {
  await openLesson(page, route, 'all-messages')
  return page.evaluate(findLayoutShifts, { steps: SINGLE_STEPS, smallest: 27 })
}

/** Starts and ends in presenter mode. */
async function findCollisionsInKeySteps(page: Page, route: string): Promise<string[]> {
  await page.keyboard.press('Escape')
  await expect(presenterMode(page)).toHaveCount(0)
  await page.setViewportSize(LAPTOP)
  await openLesson(page, route, 'key-steps')
  const onLaptop = await walkKeySteps(page, 'laptop')
  await page.setViewportSize(PHONE)
  const onPhone = await walkKeySteps(page, 'phone')
  await page.setViewportSize(LAPTOP)
  await enterPresenterMode(page)
  return [...onLaptop, ...onPhone, ...(await walkKeySteps(page, 'presenter'))]
}

test.describe(() => {
  test.use({ keepsAppLoaded: true })

  for (const route of routes) {
    test(`nothing collides or shifts in the key steps of ${route}`, async ({ page }) => {
      await page.setViewportSize(LECTURE_HALL)
      if ((await presenterMode(page).count()) === 0) {
        await openLesson(page, routes[0], 'all-messages')
        await enterPresenterMode(page)
      }
      const found = await withoutPainting(page, async () => [
        ...(await findShiftsInLectureHall(page, route)),
        ...(scenarioOf(route).beats ? await findCollisionsInKeySteps(page, route) : []),
      ])
      expect(found).toEqual((KNOWN_SHIFTS[route] ?? []).map((shift) => expect.stringContaining(shift)))
    })
  }
})

// A lecture is shown on a projector in class, and students go through it again on their phones.
for (const [device, viewport] of Object.entries({ projector: PROJECTOR, phone: PHONE })) {
  for (const id of LECTURE_IDS) {
    test(`on a ${device}, one key shows every screen of ${id}, and nothing collides`, async ({ page }) => {
      const file = await publicLecture(id)
      await page.setViewportSize(viewport)
      await open(page, `#/${id}`)
      await lecture.start(page).click()
      const found: string[] = []
      const findShifts = createQuestionShiftFinder(page)
      await withoutPainting(page, async () => {
        for (const [number, { section, stop, keyStep }] of listLectureScreens(file).entries()) {
          const { title, stops } = file.sections[section]
          const shown = stops[stop]?.beats[keyStep]
          // The previous screen stays until this one has loaded.
          await expectScreen(page, shown ? headlinePattern(shown.claim) : title)
          if (device === 'projector') {
            await expect(lecture.topicLine(page)).toContainText(shown ? `${title} · ${stops[stop].title}` : file.title)
            if (stops[stop]?.kind === 'text' && shown.question)
              await expect(page.getByText(shown.question)).toBeVisible()
          }
          await expect(page.locator('main[inert], [aria-busy=true]')).toHaveCount(0)
          await waitUntilReady(page)
          found.push(...(await findCollisions(page, `screen ${number + 1}`)))
          if (device === 'projector') found.push(...(await findUnreadableActivity(page, `screen ${number + 1}`)))
          if (device === 'projector') found.push(...(await findShifts(stops[stop], keyStep)))
          await pressToNextScreen(page, file, { section, stop, keyStep })
        }
      })
      await expect(lecture.endNote(page)).toBeVisible()
      expect(found).toEqual([])
    })
  }
}
