import { readFile } from 'node:fs/promises'
import type { Locator, Page } from '@playwright/test'
import { LECTURE_SCREEN_LIMITS } from '../../src/engine/lecture/keyStepSchema.ts'
import { LECTURE_SCHEMA_VERSION } from '../../src/engine/lecture/lecture.ts'
import { checkLectureClaims } from '../../src/page-models/checkLecture.ts'
import { locateProblemType, nameOwnValuesPage } from '../../src/problems/ownValuesPages.ts'
import { readLectureText } from '../support/lectures.ts'
import { publicText } from '../support/scenarios.ts'
import { chordExercise, dht } from './locators/chord.ts'
import { common } from './locators/common.ts'
import { exercisePages } from './locators/exercisePages.ts'
import { editor } from './locators/lectureEditor.ts'
import { hdfsExercise } from './locators/mapreduce.ts'
import { drfExercise } from './locators/mesos.ts'
import { questionEditor } from './locators/ownQuestions.ts'
import { ownProblem } from './locators/practice.ts'
import { quorumExercise } from './locators/quorum.ts'
import { teachPage } from './locators/topics.ts'
import { expectNoViolations } from './support/accessibility.ts'
import { AT_ROOT_OF_ORIGIN, delayRequests, expect, open, test } from './support/fixtures.ts'
import { plainNarration } from './support/model.ts'
import { lastStep } from './support/stepping.ts'

test.use(AT_ROOT_OF_ORIGIN)

test.use({
  fresh: true,
  actionTimeout: 120_000,
  viewport: { width: 1366, height: 768 },
  contextOptions: { reducedMotion: 'reduce' },
})

const MAX_ACTIONS = 45

async function save(page: Page) {
  const [file] = await Promise.all([page.waitForEvent('download'), editor.save(page).click()])
  return JSON.parse(await readFile(await file.path(), 'utf8'))
}

const savedStops = async (page: Page) => (await save(page)).sections[0].stops

async function add(page: Page, item: (page: Page) => Locator) {
  await editor.add(page).click()
  await item(page).click()
}

async function chooseFile(control: Locator, name: string, mimeType: string, buffer: Buffer) {
  const [chooser] = await Promise.all([control.page().waitForEvent('filechooser'), control.click()])
  await chooser.setFiles({ name, mimeType, buffer })
}

async function openStops(page: Page, ...stops: object[]) {
  await page.goto('./#/editor')
  await teachPage.open(page).click()
  const file = { schema: LECTURE_SCHEMA_VERSION, title: 'Sample', sections: [{ title: 'One', stops }] }
  await chooseFile(editor.openFileItem(page), 'a.json', 'application/json', Buffer.from(JSON.stringify(file)))
  await expect(editor.lectureTitle(page)).toHaveValue(file.title)
}

test(`six stops with one's own numbers, a text screen and a question take at most ${MAX_ACTIONS} actions`, async ({
  page,
}) => {
  let actions = 0
  const click = (control: Locator) => control.click().then(() => actions++)
  const fill = (field: Locator, text: string) => field.fill(text).then(() => actions++)
  const types = [
    'quorum-overlap',
    'chord-join',
    'consistent-hashing',
    'mesos-drf',
    'mapreduce-shuffle',
    'hdfs-placement',
  ]
  const numbers: (readonly [Locator, string])[][] = [
    [[quorumExercise.replicas(page), '7']],
    [
      [chordExercise.nodes(page), '2, 9, 17, 28'],
      [chordExercise.joiningNode(page), '13'],
    ],
    [[exercisePages.servers(page), 'A: 15; B: 50; C: 85']],
    [
      [drfExercise.totalCpus(page), '12'],
      [drfExercise.totalMemory(page), '36'],
    ],
    [[exercisePages.splits(page), 'a rose is a rose\nis a rose']],
    [
      [hdfsExercise.fileSize(page), '300 MB'],
      [hdfsExercise.blockSize(page), '128 MB'],
    ],
  ]
  await page.goto('./')
  await click(teachPage.open(page))
  await click(editor.newLectureItem(page))
  await fill(editor.lectureTitle(page), 'Week 5')
  await click(editor.add(page))
  await click(ownProblem.menuItem(page))
  for (const [i, type] of types.entries()) {
    await ownProblem.type(page).selectOption(type)
    actions++
    for (const [field, text] of numbers[i]) await fill(field, text)
    await click(ownProblem.addSolution(page))
    await expect(ownProblem.added(page)).toBeVisible()
  }
  await click(ownProblem.done(page))
  await click(editor.add(page))
  await click(editor.addTextItem(page))
  await fill(editor.headline(page), 'Summary')
  await fill(editor.list(page), 'Hashing moves few keys.\nQuorums must overlap.')
  const cutLabels = await page
    .locator('label:has(+ small)')
    .evaluateAll((labels) =>
      labels.filter((label) => label.scrollWidth > label.clientWidth).map((label) => label.textContent),
    )
  expect(cutLabels, 'labels under their hints').toEqual([])
  await click(editor.add(page))
  await click(editor.addQuestionItem(page))
  await fill(editor.headline(page), 'How many blocks of 128 MB does a file of 130 MB need?')
  const choices = [
    { text: '1', explanation: 'A block holds at most 128 MB.' },
    { text: '2', explanation: 'The second block holds 2 MB.', correct: true },
    { text: '6', explanation: 'That is the number of replicas.' },
  ]
  for (const [i, { text, explanation }] of choices.entries()) {
    await fill(editor.choice(page, i + 1), text)
    await fill(editor.explanation(page, i + 1), explanation)
  }
  await click(editor.correct(page, 2))
  const lecture = await save(page)
  actions++

  test.info().annotations.push({ type: 'actions', description: String(actions) })
  expect(actions).toBeLessThanOrEqual(MAX_ACTIONS)
  const { stops } = lecture.sections[0]
  expect(stops.map((stop) => stop.page ?? stop.text)).toEqual([
    ...types.map((type) => nameOwnValuesPage(locateProblemType(type).page)),
    true,
    true,
  ])
  for (const i of types.keys()) {
    const [{ at, claim, check }] = stops[i].beats
    for (const [, text] of numbers[i]) expect(decodeURIComponent(at)).toContain(text.match(/\d+|rose/)[0])
    expect(claim).toContain('*')
    expect(check).not.toEqual([])
  }
  expect(stops[6].beats[0].body.list).toHaveLength(2)
  expect(stops[7].beats[0].choices).toEqual(choices)
  expect(await checkLectureClaims(await readLectureText(JSON.stringify(lecture)), undefined)).toEqual([])
  await expect(editor.drawnThumbnails(page)).toHaveCount(6)
  await expectNoViolations(page, 'the form of a question')
  await editor.row(page, stops[0].title).click()
  await expect(plainNarration(editor.preview(page))).toHaveText(stops[0].beats[0].claim.replaceAll('*', ''))
})

test('a text screen gets code and an image, and a large image is scaled down', async ({ page }) => {
  await page.goto('./#/editor')
  await add(page, editor.addTextItem)
  await expect(editor.headline(page)).toBeFocused()
  await editor.paragraph(page).fill('<b>Text</b>')
  await editor.code(page).fill('map(k, v):\n  emit(k, 1)')
  await chooseFile(editor.chooseImage(page), 'notes.png', 'image/png', Buffer.from('no image'))
  await expect(common.errorNotices(page)).toContainText('notes.png')
  const noise = await page.evaluate(() => {
    const canvas = Object.assign(document.createElement('canvas'), { width: 1200, height: 900 })
    const pixels = new ImageData(1200, 900).data.map((_, i) => Math.imul(i, i * 2654435761) >>> 24)
    canvas.getContext('2d').putImageData(new ImageData(pixels, 1200), 0, 0)
    return canvas.toDataURL().split(',')[1]
  })
  expect(noise.length).toBeGreaterThan(LECTURE_SCREEN_LIMITS.image)
  await chooseFile(editor.chooseImage(page), 'noise.png', 'image/png', Buffer.from(noise, 'base64'))
  await editor.altText(page).fill('Noise')
  await page.reload()
  const { body } = (await savedStops(page))[0].beats[0]
  expect(body).toMatchObject({ paragraph: '<b>Text</b>', code: 'map(k, v):\n  emit(k, 1)', image: { alt: 'Noise' } })
  expect(body.image.src.length).toBeLessThanOrEqual(LECTURE_SCREEN_LIMITS.image)
})

test('a key step becomes a question with an answer, and the draft survives their separation', async ({ page }) => {
  await openStops(page, { title: 'Join', scenario: 'chord-join-50', beats: [{ at: 'start', claim: 'Which?' }] })
  await editor.makeQuestion(page).click()
  await expect(editor.removeChoice(page, 1)).toHaveCount(0)
  await editor.removeChoice(page, 3).click()
  await expect(editor.removeChoice(page, 2)).toHaveCount(0)
  await editor.addAnswer(page).click()
  await page.keyboard.type('This')
  expect((await savedStops(page))[0].beats).toMatchObject([{ choices: [{ correct: true }, {}] }, { answer: true }])
  await editor.moveKeyStepUp(page).click()
  await page.reload()
  await expect(editor.headline(page)).toHaveValue('This')
})

test('a question takes a number with a tolerance, or several choices', async ({ page }) => {
  await openStops(page, { title: 'Text', text: true, beats: [{ claim: 'Chord' }] })
  await add(page, editor.addQuestionItem)
  await expect(editor.headline(page)).toBeFocused()
  await page.keyboard.type('How many hops?')
  await questionEditor.number(page).click()
  await expect(questionEditor.missingAnswerWarning(page)).toBeVisible()
  await expect(questionEditor.correctNumber(page)).toBeFocused()
  await page.keyboard.type('5.0')
  await page.keyboard.press('Tab')
  await page.keyboard.type('0,5')
  await page.reload()
  await editor.row(page, 'Question').click()
  await expect(questionEditor.correctNumber(page)).toHaveValue('5')
  await expect(questionEditor.tolerance(page)).toHaveValue('0.5')
  expect((await savedStops(page))[1].beats[0].entry).toEqual({ kind: 'number', correct: 5, tolerance: 0.5 })
  await questionEditor.selectAll(page).click()
  await questionEditor.correctChoice(page, 3).check()
  expect((await savedStops(page))[1].beats).toMatchObject([
    { select_all: true, choices: [{ correct: true }, {}, { correct: true }] },
  ])
  await questionEditor.number(page).click()
  await expect(questionEditor.correctNumber(page)).toHaveValue('5')
  await expect(questionEditor.tolerance(page)).toHaveValue('0.5')
})

test('a task gets a goal from a fact of the run, and keeps the fields that have no form', async ({ page }) => {
  const goal = {
    says: 'A',
    check: [{ path: 'nodes.58.alive', equals: false }],
    ever: true,
    misses: [{ says: 'M', check: [] }],
  }
  const task = {
    goals: [goal],
    moves: 2,
    settings: [{ name: 'bits', label: 'm', values: [6, 7] }],
    solution: { config: { bits: 7 } },
  }
  const check = [{ path: 'nodes.50.successor', equals: 58 }]
  const beats = [
    { at: 'end', claim: 'New', check },
    { at: 'start', claim: 'Old', task },
  ]
  await openStops(page, { title: 'Join', scenario: 'chord-join-50', beats })
  await editor.makeTask(page).click()
  await expect(editor.noGoalWarning(page)).toBeVisible()
  await editor.addGoal(page).click()
  await expect(editor.solvedWarning(page)).toBeVisible()
  await editor.requiredValue(page).fill('4')
  await expect(editor.solvedWarning(page)).toBeHidden()
  await expect(editor.goal(page)).toHaveValue(/50\D+4$/)
  await editor.hints(page).fill('First\n\nSecond\n')
  await expectNoViolations(page, 'the form of a task')
  await editor.keySteps(page).last().click()
  await editor.goal(page).fill('B')
  await editor.success(page).fill('Because')
  await page.reload()
  const [created, edited] = (await savedStops(page))[0].beats
  expect(created.task).toMatchObject({ goals: [{ check: [{ ...check[0], equals: 4 }] }], hints: ['First', 'Second'] })
  expect(edited.task).toEqual({ ...task, goals: [{ ...goal, says: 'B' }], success: 'Because' })
})

test('the Add menu adds a practice problem and a live system', async ({ page }) => {
  await page.goto('./#/editor')
  await add(page, editor.addPracticeItem)
  await editor.problemType(page).selectOption('mesos-drf')
  await editor.seed(page).fill('48x21')
  await add(page, editor.addLiveItem)
  await expect(editor.stopChoices(page)).toHaveCount(5)
  await editor.stopChoices(page).getByRole('button').first().click()
  await expect(editor.outline(page)).toHaveCount(3)
  await page.reload()
  expect(await savedStops(page)).toMatchObject([
    { practice: 'mesos-drf', beats: [{ at: '4821' }] },
    { page: expect.stringMatching(/live$/) },
  ])
})

test('all key steps of a run are added at once, and an edited run gets its own thumbnail', async ({ page }) => {
  const releaseBar = await delayRequests(page, /AddStepToLectureBar/)
  await open(page, '#/chord/chord-join-50/4')
  await common.shareMenu(page).click()
  await editor.addToLectureItem(page).click()
  await editor.addAllKeyStepsItem(page).click()
  await editor.openEditor(page).click()
  await editor.chooseStep(page).click()
  // Until the run opens, the editor's preview shows the same nodes, and they have no menu.
  await expect(editor.openedRun(page)).toBeVisible()
  await dht.node(page, 58).click({ button: 'right' })
  await expect(common.crashItem(page)).toBeVisible()
  // A bar that loads late must not close the menu.
  releaseBar()
  await expect(editor.addStepBar(page)).toBeAttached()
  await common.crashItem(page).click()
  await expect(common.anyBranchMenu(page)).toBeVisible()
  // A changed run has its key steps only when it is fully recorded.
  await lastStep(page)
  await editor.addAllKeySteps(page).click()
  const [original, edited] = await savedStops(page)
  expect(original.beats).toEqual(JSON.parse(publicText('chord-join-50')).beats)
  expect(edited.beats.length).toBeGreaterThan(1)
  await expect(editor.drawnThumbnails(page)).toHaveCount(1)
  await editor.keySteps(page).last().click()
  await expect(plainNarration(editor.preview(page))).toHaveText(edited.beats.at(-1).claim.replaceAll('*', ''))
})

test('Highlight keeps the selection, so that a second click does not mark other words', async ({ page }) => {
  await openStops(page, { title: 'Text', text: true, beats: [{ claim: 'one two three' }] })
  await editor.headline(page).evaluate((field: HTMLTextAreaElement) => field.setSelectionRange(4, 7))
  await editor.highlight(page).click()
  await expect(editor.headline(page)).toHaveValue('one *two* three')
  await editor.highlight(page).click()
  await expect(editor.headline(page)).toHaveValue('one two three')
})

test('a new lecture typesets formulas, reports a bad formula, and can turn formulas off', async ({ page }) => {
  await open(page, '#/editor')
  await expect(editor.formulas(page)).toBeChecked()
  await add(page, editor.addTextItem)
  const headline = 'Node $a *b* [c]$ pays $5 and $10.'
  await editor.headline(page).fill(headline)
  await editor.paragraph(page).fill('$\\vec{v}$ and $\\frac{1}{$')
  const preview = editor.preview(page)
  const labels = preview.locator('[data-testid=narration] math')
  await expect(labels).toHaveAttribute('aria-label', 'a ∗ b ∗ [c]')
  await expect(preview.locator('[data-text-screen]')).toContainText('and $\\frac{1}{$')
  await expect(editor.formulaError(page)).toContainText('$\\frac{1}{$')
  expect((await save(page)).formulas).toBe(true)

  await editor.formulas(page).uncheck()
  await expect(editor.formulaError(page)).toHaveCount(0)
  await expect(plainNarration(preview)).toHaveText(headline.replaceAll('*', ''))
  expect(await save(page)).not.toHaveProperty('formulas')
})

test('a stop can leave the core of a lecture and return to it', async ({ page }) => {
  await openStops(page, { title: 'Detail', text: true, beats: [{ claim: 'More' }] })
  await editor.core(page, 'Detail').uncheck()
  expect((await savedStops(page))[0].extended).toBe(true)
  await editor.core(page, 'Detail').check()
  expect((await savedStops(page))[0]).not.toHaveProperty('extended')
})
