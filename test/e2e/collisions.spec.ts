import type { Page } from '@playwright/test'
import { isLiveSystemPage, listLectureScreens } from '../../src/engine/lecture/lecture.ts'
import { COURSE_TOPICS } from '../../src/labs/catalog.ts'
import { LECTURE_AND_CHAPTER_IDS, LECTURE_IDS, publicLecture } from '../support/lectures.ts'
import { publicText } from '../support/scenarios.ts'
import { lecture } from './locators/presenting.ts'
import { study } from './locators/study.ts'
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

const mainRoutes = COURSE_TOPICS.flatMap(({ lab, lessons }) => lessons.map((name) => `${lab}/${name}`))
/**
 * A phone and presenter mode leave less space than a laptop, so only a topic's main lessons are also checked for
 * collisions there. With `LAYOUT=all`, every lesson is.
 */
const isCheckedOnLaptop = (route: string) => process.env.LAYOUT === 'all' || mainRoutes.includes(route)

const presenterMode = (page: Page) => page.locator('[data-mode="presenter"]')

/** Opens a lesson. The app stays loaded, so the previous lesson shows until the window title changes. */
async function openLesson(page: Page, route: string, mode: 'key-steps' | 'all-messages') {
  await openAsUser(page, `#/${route}/0/x/${mode}`)
  await expect.poll(() => page.title()).toContain(scenarioOf(route).title)
  await lastStep(page)
  if (mode === 'key-steps') await expect(page.locator('[data-pace]:not([data-pace="keySteps"])')).toHaveCount(0)
}

async function setPresenterMode(page: Page, isOn: boolean): Promise<void> {
  if ((await presenterMode(page).count()) > 0 === isOn) return
  if (isOn) return enterPresenterMode(page)
  await page.keyboard.press('Escape')
  await expect(presenterMode(page)).toHaveCount(0)
}

/** Opens the lesson during a presentation, as a lecture does. A challenge then keeps its goal panel closed. */
async function findShiftsInLectureHall(page: Page, route: string): Promise<string[]> {
  await page.setViewportSize(LECTURE_HALL)
  await setPresenterMode(page, true)
  await openLesson(page, route, 'all-messages')
  return page.evaluate(findLayoutShifts, { steps: SINGLE_STEPS, smallest: 27 })
}

async function findCollisionsInKeySteps(page: Page, route: string): Promise<string[]> {
  await setPresenterMode(page, false)
  await page.setViewportSize(PHONE)
  await openLesson(page, route, 'key-steps')
  const found = await walkKeySteps(page, 'phone')
  await page.setViewportSize(LAPTOP)
  if (isCheckedOnLaptop(route)) found.push(...(await walkKeySteps(page, 'laptop')))
  await setPresenterMode(page, true)
  return [...found, ...(await walkKeySteps(page, 'presenter'))]
}

test.describe(() => {
  test.use({ keepsAppLoaded: true })

  for (const route of routes) {
    test(`nothing collides or shifts in the key steps of ${route}`, async ({ page }) => {
      if (page.url() === 'about:blank') await openLesson(page, routes[0], 'all-messages')
      const { beats } = scenarioOf(route)
      const found = await withoutPainting(page, async () => [
        ...(await findShiftsInLectureHall(page, route)),
        ...(beats ? await findCollisionsInKeySteps(page, route) : []),
      ])
      expect(found).toEqual((KNOWN_SHIFTS[route] ?? []).map((shift) => expect.stringContaining(shift)))
    })
  }
})

// Lectures and chapters are shown on a projector in class, and students go through a lecture again on their phones.
// chapters.spec.ts studies each chapter on a phone.
for (const [device, viewport, ids] of [
  ['projector', PROJECTOR, LECTURE_AND_CHAPTER_IDS],
  ['phone', PHONE, LECTURE_IDS],
] as const) {
  for (const id of ids) {
    test(`on a ${device}, one key shows every screen of ${id}, and nothing collides`, async ({ page }) => {
      const file = await publicLecture(id)
      await page.setViewportSize(viewport)
      await open(page, `#/${id}`)
      await lecture.start(page).click()
      const found: string[] = []
      const findShifts = createQuestionShiftFinder(page)
      await withoutPainting(page, async () => {
        for (const [number, screen] of listLectureScreens(file).entries()) {
          const { title, stops } = file.sections[screen.section]
          const stop = stops[screen.stop]
          const shown = stop?.beats[screen.keyStep]
          const where = `screen ${number + 1}`
          // The previous screen stays until this one has loaded.
          if (stop?.practice)
            await expect(page.locator(`[data-problem^="${stop.practice}/"] svg`).first()).toBeVisible()
          else await expectScreen(page, shown ? headlinePattern(shown.claim) : title)
          await expect(page.locator('main[inert], [aria-busy=true]')).toHaveCount(0)
          await waitUntilReady(page)
          // A chapter's practice problem and live system look different in each run, so only their text size is checked.
          const isRandom = !LECTURE_IDS.includes(id) && (stop?.practice || isLiveSystemPage(stop?.page))
          const collisions = await findCollisions(page, where)
          found.push(...collisions.filter((problem) => !isRandom || problem.includes(': words of')))
          if (device === 'projector') {
            if (!isRandom)
              await expect(lecture.topicLine(page)).toContainText(shown ? `${title} · ${stop.title}` : file.title)
            if (stop?.kind === 'text' && shown.question) await expect(page.getByText(shown.question)).toBeVisible()
            found.push(...(await findUnreadableActivity(page, where)), ...(await findShifts(stop, screen.keyStep)))
            const needsControls = shown?.task && !isRandom && (stop.page || shown.show?.controls)
            if (needsControls && !(await study.pageControls(page).count()))
              found.push(`${where}: the task has no controls`)
          }
          await pressToNextScreen(page, file, screen)
        }
      })
      await expect(lecture.endNote(page)).toBeVisible()
      expect(found).toEqual([])
    })
  }
}
