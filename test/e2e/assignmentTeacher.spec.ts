import { readFileSync } from 'node:fs'
import type { Page } from '@playwright/test'
import { decompressFromUrl } from '../../src/store/url/urlCompression.ts'
import { assignmentEditor, handOut, newAssignment } from './locators/assignmentTeacher.ts'
import { common } from './locators/common.ts'
import { editor } from './locators/lectureEditor.ts'
import { task } from './locators/study.ts'
import { teachPage } from './locators/topics.ts'
import { expectNoViolations } from './support/accessibility.ts'
import { copyStudentLink, createAssignment, downloadStudentCopy, saveTeacherFile } from './support/assignmentTeacher.ts'
import { AT_ROOT_OF_ORIGIN, expect, open, test } from './support/fixtures.ts'
import { openLectureFile } from './support/lectures.ts'

test.use(AT_ROOT_OF_ORIGIN)

test.use({ fresh: true, viewport: { width: 1440, height: 900 } })

const parse = ({ content }: { content: Buffer }) => JSON.parse(content.toString())
const readTeacherFile = async (page: Page) => parse(await saveTeacherFile(page))
const listKeySteps = (file) => file.sections.flatMap(({ stops }) => stops).flatMap(({ beats }) => beats)

test('a teacher creates and edits an assignment, and hands out a copy without answers', async ({ page }) => {
  await createAssignment(page, { title: 'Week 3', topics: ['MapReduce'], items: ['Shuffle', 'Count server errors'] })
  const created = await readTeacherFile(page)
  await assignmentEditor.points(page).fill('1.5')
  await assignmentEditor.personalNumbers(page).click()
  await assignmentEditor.hints(page).uncheck()
  await editor.row(page, 'Count server errors').click()
  await assignmentEditor.hiddenInput(page).fill('secret 500')
  await editor.add(page).click()
  await assignmentEditor.addItems(page).click()
  await newAssignment.item(page, 'Writing to all replicas').check()
  await expectNoViolations(page, 'the dialog with the items')
  await newAssignment.add(page).click()
  await expect(assignmentEditor.total(page, 6.5)).toBeVisible()
  await page.reload()

  const edited = await readTeacherFile(page)
  expect(edited.id).toBe(created.id)
  expect(listKeySteps(edited)).toMatchObject([
    { id: listKeySteps(created)[0].id, points: 1.5, at: expect.stringMatching(/^\d+$/) },
    { id: listKeySteps(created)[1].id, task: { hidden_input: 'secret 500' } },
    { choices: expect.any(Array) },
  ])
  const copy = parse(await downloadStudentCopy(page))
  expect(copy).toMatchObject({ id: created.id, assignment: { hints: false, student_copy: true } })
  expect(JSON.stringify(copy)).not.toMatch(/secret|"solution"|"correct"/)
  await page.reload()
  const [, data] = (await copyStudentLink(page)).split('/~')
  expect(decompressFromUrl(data, 1e6)).toEqual({ ok: true, value: copy })
})

test('an assignment that was never edited stays on the Teach page after another draft is started', async ({ page }) => {
  await createAssignment(page, { title: 'Week 1', topics: ['Chord'] })
  await teachPage.open(page).click()
  await handOut.editCopy(handOut.prepared(page, 'Mesos')).click()
  await expect(assignmentEditor.title(page)).toBeVisible()
  expect((await readTeacherFile(page)).id).not.toBe('assignment-mesos')
  await teachPage.open(page).click()
  await assignmentEditor.handOut(teachPage.draft(page, 'Week 1')).click()
  await expect(handOut.copyLink(page.getByRole('dialog'))).toBeVisible()
  await expectNoViolations(page, 'the dialog that hands out an assignment')
})

test('an assignment is not handed out while a task cannot be replayed', async ({ page }) => {
  await createAssignment(page, { title: 'Week 2', topics: ['Quorums'], items: ['Cause a stale read'] })
  await editor.requiredValue(page).last().fill('a value that nobody wrote')
  await expect(assignmentEditor.refusal(page)).toBeVisible()
  await assignmentEditor.handOut(page).click()
  await expect(handOut.refusal(page)).toBeVisible()
  await expect(handOut.copyLink(page).or(handOut.downloadCopy(page))).toHaveCount(0)
  await page.keyboard.press('Escape')
  await editor.requiredValue(page).last().fill('free')
  await expect(assignmentEditor.refusal(page)).toBeHidden()
})

test('each copy of a code task has its own hidden input, and handing out asks for a missing one', async ({ page }) => {
  const inputs = new Set<string>()
  for (const _copy of ['first', 'second']) {
    await open(page, '#/teach')
    await handOut.editCopy(handOut.prepared(page, 'MapReduce')).click()
    await editor.row(page, 'Count server errors').click()
    await expect(assignmentEditor.hiddenInput(page)).toHaveValue(/ 500/)
    inputs.add(await assignmentEditor.hiddenInput(page).inputValue())
  }
  expect(inputs.size).toBe(2)
  await assignmentEditor.hiddenInput(page).fill('')
  await assignmentEditor.handOut(page).click()
  await expect(handOut.refusal(page)).toBeVisible()
  await page.keyboard.press('Escape')
  await assignmentEditor.generateInput(page).click()
  await assignmentEditor.handOut(page).click()
  await expect(handOut.copyLink(page)).toBeVisible()
})

test('a teacher records the sample solutions of own tasks on a run and on a page', async ({ page }) => {
  const createKeyStep = (at: string, path: string, equals: unknown) => ({
    id: `task-${at.replace(/\W/g, '')}`,
    at,
    claim: 'Meet the goal.',
    task: { goals: [{ says: 'The goal', check: [{ path, equals }] }] },
  })
  const crash = {
    scenario: 'chord-join-50',
    solve: async () => {
      await task.machine(page, '58').click()
      await common.crashButton(page).click()
    },
  }
  const ownScenario = {
    schema: 'clusterscope/1',
    lab: 'chord',
    title: 'Ring',
    config: { bits: 6, nodes: [20, 44, 58] },
    actions: [{ do: 'stabilize', node: 20 }],
  }
  const stops = [
    { ...crash, title: 'Start of a run', beats: [createKeyStep('start', 'nodes.58.alive', false)] },
    {
      ...crash,
      scenario: ownScenario,
      title: 'End of an own run',
      beats: [createKeyStep('end', 'nodes.58.alive', false)],
    },
    {
      title: 'Disk failures',
      page: 'mapreduce/hdfs-disks',
      beats: [createKeyStep('days=1000&replicas=2&repair=daily', 'replicas', 3)],
      solve: () => task.replicasSlider(page).press('ArrowRight'),
    },
  ]
  const sections = [{ title: 'Tasks', stops: stops.map(({ solve: _solve, ...stop }) => stop) }]
  await openLectureFile(page, { schema: 'clusterscope-lecture/1', id: 'own', title: 'Own', assignment: {}, sections })

  await editor.editButton(page).click()
  for (const { title, solve } of stops) {
    await editor.row(page, title).click()
    await expect(assignmentEditor.refusal(page)).toBeVisible()
    await editor.solveTask(page).click()
    await expect(task.panel(page)).toBeVisible()
    await expect(editor.recordSolution(page)).toBeHidden()
    await solve()
    await editor.recordSolution(page).click()
    await expect(editor.solveTask(page)).toBeVisible()
  }
  // Only an assignment whose sample solutions earn the points has a students' copy.
  await downloadStudentCopy(page)
  await page.reload()
  expect(listKeySteps(await readTeacherFile(page)).map((keyStep) => keyStep.task.solution)).toMatchObject([
    { actions: [{ do: 'crash', node: 58 }] },
    { actions: [{ do: 'crash', node: 58 }] },
    { at: expect.stringContaining('replicas=3') },
  ])
})

test('no URL holds the teacher’s file, and only a copy of it gets a new ID', async ({ page }) => {
  const builtIn = JSON.parse(readFileSync('public/lectures/assignment-chord.json', 'utf8'))
  const file = { ...builtIn, id: 'my-homework', title: 'My homework' }
  await openLectureFile(page, file)
  await page.reload()
  await expect(handOut.copyLink(page)).toBeVisible()
  expect(new URL(page.url()).hash).toBe('#/lecture')
  await expectNoViolations(page, 'the overview of an assignment')
  await editor.editButton(page).click()
  expect((await readTeacherFile(page)).id).toBe(file.id)
  await open(page, '#/lecture')
  await handOut.editCopy(page).click()
  expect((await readTeacherFile(page)).id).not.toBe(file.id)
})
