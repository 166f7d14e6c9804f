import { readFile } from 'node:fs/promises'
import type { Locator, Page } from '@playwright/test'
import type { Scenario } from '../../src/engine/scenario/scenario.ts'
import { checkLectureClaims } from '../../src/page-models/checkLecture.ts'
import { readLectureText } from '../support/lectures.ts'
import { CHORD_SLIDES, createDeck } from '../support/slideDecks.ts'
import { editor } from './locators/lectureEditor.ts'
import { ownSlides } from './locators/ownSlides.ts'
import { ownProblem } from './locators/practice.ts'
import { teachPage } from './locators/topics.ts'
import { expectNoViolations } from './support/accessibility.ts'
import { AT_ROOT_OF_ORIGIN, expect, open, test } from './support/fixtures.ts'

test.use(AT_ROOT_OF_ORIGIN)

test.use({ fresh: true, viewport: { width: 1366, height: 768 }, contextOptions: { reducedMotion: 'reduce' } })

const MAX_ACTIONS = 25
const NODE_IDS = [10, 37, 41, 70, 93, 118]
const NODES = NODE_IDS.map((id) => `N${id}`).join(', ')

async function save(page: Page) {
  const [file] = await Promise.all([page.waitForEvent('download'), editor.save(page).click()])
  const text = await readFile(await file.path(), 'utf8')
  return { text, stops: JSON.parse(text).sections[0].stops }
}

test(`a lecture on a ring that is typed once takes at most ${MAX_ACTIONS} actions`, async ({ page }) => {
  test.slow()
  let actions = 0
  const count = (action: Promise<unknown>) => action.then(() => actions++)
  const dialog = page.getByRole('dialog')
  await page.goto('./')
  await count(teachPage.open(page).click())
  await count(editor.newLectureItem(page).click())
  await count(editor.lectureTitle(page).fill('Week 5'))
  await count(editor.add(page).click())
  await count(ownProblem.menuItem(page).click())
  await count(ownProblem.bits(dialog).fill('7'))
  await count(ownProblem.nodes(dialog).fill(NODES))
  await count(ownProblem.fingersFromOne(dialog).click())
  const problems: (readonly [string, (dialog: Locator) => Locator])[] = [
    ['chord-fingers', ownProblem.addSolution],
    ['chord-lookup', ownProblem.addRun],
    ['chord-join', ownProblem.addRun],
    ['chord-fail', ownProblem.addRun],
    ['chord-owner', ownProblem.addQuestion],
    ['chord-join-fingers', ownProblem.addQuestion],
  ]
  for (const [type, addButton] of problems) {
    await count(ownProblem.type(dialog).selectOption(type))
    await count(addButton(dialog).click())
    await expect(ownProblem.added(dialog)).toBeVisible()
  }
  await expectNoViolations(page, 'the dialog of a problem')
  await count(ownProblem.done(dialog).click())
  const { text, stops } = await save(page)
  actions++
  test.info().annotations.push({ type: 'actions', description: String(actions) })
  expect(actions).toBeLessThanOrEqual(MAX_ACTIONS)

  const values = { m: '7', nodes: NODES, firstFinger: '1' }
  const run = { scenario: { config: { bits: 7, nodes: NODE_IDS, firstFinger: 1, notation: { nodePrefix: 'N' } } } }
  const question = { beats: [{ own_problem: { values } }] }
  expect(stops).toMatchObject([{ page: 'chord/exercise' }, run, run, run, question, question])
  expect(Object.fromEntries(new URLSearchParams(stops[0].beats[0].at))).toMatchObject(values)
  expect(stops[0].beats[0].claim).toMatch(ownProblem.fingersAnswer('N93'))
  expect(stops[0].beats[0].check).not.toEqual([])
  expect(await checkLectureClaims(await readLectureText(text), async (scenario) => scenario as Scenario)).toEqual([])

  const figure = editor.preview(page).locator('main')
  for (const [i, { beats }] of stops.entries()) {
    // The first row is the section.
    await editor
      .outline(page)
      .nth(i + 1)
      .click()
    await expect(editor.keySteps(page)).toHaveCount(beats.length)
    for (const keyStep of await editor.keySteps(page).all()) {
      await keyStep.click()
      await expect(figure).toContainText(stops[i].title)
      for (const id of NODE_IDS) await expect(figure).toContainText(`N${id}`)
    }
  }
})

test('a suggested lesson runs on the last ring, or says why it cannot', async ({ page }) => {
  const [, [fingers], , [joining]] = CHORD_SLIDES
  const values = editor.lessonValues(page)
  await open(page, '#/teach')
  const buffer = await createDeck(CHORD_SLIDES)
  await page.locator('input[type=file]').setInputFiles({ name: 'week 5.pdf', mimeType: '', buffer })
  await editor.row(page, fingers).click()
  await editor.useMyNumbers(page).first().click()
  await ownProblem.bits(values).fill('7')
  await ownProblem.nodes(values).fill('N10')
  await editor.addLesson(values).click()
  await expect(ownProblem.nodes(values)).toHaveAttribute('aria-invalid', 'true')
  await expectNoViolations(page, 'the values of a lesson')
  await ownProblem.nodes(values).fill(NODES)
  await editor.addLesson(values).click()
  await expect(editor.keySteps(page).first()).toBeVisible()

  await editor.row(page, joining).click()
  await expect(editor.system(page, 'Chord').locator(':checked')).toHaveText(ownProblem.describeRing(NODES))
  await ownSlides.suggestions(page).first().click()
  await expect(editor.keySteps(page).first()).toBeVisible()
  await expect(editor.preview(page).locator('main')).toContainText('N118')
})

test('the page with own values adds a solution to a lecture, but not to an assignment', async ({ page }) => {
  await open(page, `#/chord/exercise/${new URLSearchParams({ question: 'lookup', m: '7', nodes: NODES })}`)
  await expect(ownProblem.newAssignment(page)).toBeEnabled()
  await ownProblem.asSolution(page).click()
  await expect(ownProblem.newAssignment(page)).toBeDisabled()
  await ownProblem.newLecture(page).click()
  await editor.duplicateStop(page).click()
  const [original, copy] = (await save(page)).stops
  expect(original.page).toBe('chord/exercise')
  expect(copy).toEqual({ ...original, id: expect.not.stringMatching(original.id) })
  await editor.undo(page).click()
  expect((await save(page)).stops).toEqual([original])

  await page.reload()
  await editor.add(page).click()
  await ownProblem.menuItem(page).click()
  await expect(ownProblem.system(page).locator(':checked')).toHaveText(ownProblem.describeRing(NODES))
})
