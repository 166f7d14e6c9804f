import { readFileSync } from 'node:fs'
import type { Page } from '@playwright/test'
import type { LectureFile } from '../../src/engine/lecture/lectureSchema.ts'
import { common } from './locators/common.ts'
import { home } from './locators/home.ts'
import { study } from './locators/study.ts'
import { expectNoViolations } from './support/accessibility.ts'
import { expect, open, setHash, test, waitUntilReady } from './support/fixtures.ts'

const lecture: LectureFile = JSON.parse(readFileSync('public/lectures/lecture-1.json', 'utf8'))
const stopKeys = lecture.sections.flatMap(({ title, stops }) =>
  stops.filter(({ optional }) => !optional).map((stop) => `${title}/${stop.title}`),
)

const PROGRESS_FILE = {
  schema: 'clusterscope-progress/1',
  study: {
    lectures: [{ id: 'lecture-1', current: stopKeys[6], finished: stopKeys.slice(0, 6), answers: [] }],
    lessons: ['chord-fingers-80'],
  },
  practice: { types: [{ type: 'mesos-drf', seed: 1, results: [{ seed: 1, isCorrect: false }] }], answers: [] },
}

const asFile = (content: object) => ({
  name: 'progress.json',
  mimeType: 'application/json',
  buffer: Buffer.from(JSON.stringify(content)),
})

async function importFile(page: Page, content: object) {
  const chooser = page.waitForEvent('filechooser')
  await home.importProgress(page).click()
  await (await chooser).setFiles(asFile(content))
}

async function expectTicksInPicker(page: Page, names: readonly string[]) {
  await page.locator('[data-scenario-picker]').click()
  await expect(page.locator('[data-entry]').first()).toBeVisible()
  const ticked = page.locator('[data-entry]:has([data-finished])')
  await expect.poll(() => ticked.evaluateAll((all) => all.map((entry) => entry.dataset.entry))).toEqual(names)
  await page.keyboard.press('Escape')
  await expect(page.getByRole('menu')).toBeHidden()
}

test('a lesson gets its tick at its end, and keeps it after a reload', async ({ page }) => {
  await open(page, '#/chord/chord-join-50/2')
  await expectTicksInPicker(page, [])
  await page.locator('main').press('End')
  await expectTicksInPicker(page, ['chord-join-50'])
  await common.homeLink(page).click()
  await page.reload()
  await expect(home.lesson(page, 'chord', 0).locator('[data-finished]')).toBeVisible()
  await expect(home.lesson(page, 'chord', 1).locator('[data-finished]')).toHaveCount(0)
})

test('imported progress leads to Continue and the weakest topic, and a reset can be undone', async ({ page }) => {
  await open(page, '')
  await importFile(page, PROGRESS_FILE)
  await expect(home.primaryAction(page)).toHaveAttribute('href', '#/lecture-1/study')
  await expect(page.locator('[data-suggested-problem]')).toHaveAttribute('data-suggested-problem', 'mesos-drf')
  await expectNoViolations(page, 'home with progress')

  await home.resetProgress(page).click()
  await expect(home.start(page)).toBeVisible()
  await expect(page.locator('[data-finished]')).toHaveCount(0)
  await home.undoReset(page).click()

  const download = page.waitForEvent('download')
  await home.exportProgress(page).click()
  expect(JSON.parse(readFileSync(await (await download).path(), 'utf8'))).toEqual(PROGRESS_FILE)

  await page.keyboard.press('ArrowRight')
  await expect(page.locator('main[data-home]')).toBeHidden()
  await expect(page).not.toHaveURL(/chord-join-50/)
})

test('Import refuses a scenario file, and "Open a file" imports a progress file on any page', async ({ page }) => {
  await open(page, '')
  await importFile(page, JSON.parse(readFileSync('public/scenarios/chord-join-50.json', 'utf8')))
  await expect(page.locator('article[data-kind=error]')).toBeVisible()
  await expect(home.start(page)).toBeVisible()

  await setHash(page, '#/chord/chord-join-50/2')
  await expect(page.locator('main')).toHaveAttribute('data-lab', 'chord')
  await waitUntilReady(page)
  await page.locator('input[type=file]').setInputFiles(asFile(PROGRESS_FILE))
  await expectTicksInPicker(page, ['chord-fingers-80'])
})

test('the home page shows a lesson that is finished in another tab', async ({ browser }) => {
  const context = await browser.newContext()
  const [page, otherTab] = [await context.newPage(), await context.newPage()]
  await open(page, '')
  await open(otherTab, '#/chord/chord-join-50')
  await otherTab.keyboard.press('End')
  await expect(home.lesson(page, 'chord', 0).locator('[data-finished]')).toBeVisible()
  await context.close()
})

test('a chapter that was opened at one of its stops continues there', async ({ page }) => {
  await open(page, '#/chapter-quorums/study/2')
  // The footer loads on demand, and stores the current stop.
  await expect(study.footer(page)).toBeVisible()
  await expect(page).toHaveURL(/study\/[a-z]/)
  const stopUrl = page.url()
  const narration = await common.narration(page).textContent()
  await common.homeLink(page).click()
  const stops = home.topicCard(page, 'quorum').getByRole('navigation')
  await expect(stops.locator('[aria-current]')).toHaveAttribute('href', new URL(stopUrl).hash)
  const shownStops = await stops.getByRole('link').count()
  await stops.getByRole('button').click()
  await expect(stops.getByRole('link').nth(shownStops)).toBeVisible()
  await home.primaryAction(page).click()
  await expect(common.narration(page)).toHaveText(narration)
})
