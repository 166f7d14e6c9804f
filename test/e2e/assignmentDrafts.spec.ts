import { readFileSync, writeFileSync } from 'node:fs'
import { pathToFileURL } from 'node:url'
import type { APIRequestContext, Page, TestInfo } from '@playwright/test'
import { compressForUrl } from '../../src/store/url/urlCompression.ts'
import { gradingPage } from './locators/assignmentResults.ts'
import { student } from './locators/assignmentStudent.ts'
import { assignmentDrafts, assignmentEditor, handOut, password } from './locators/assignmentTeacher.ts'
import { jobEditor } from './locators/mapreduce.ts'
import { task } from './locators/study.ts'
import { teachPage } from './locators/topics.ts'
import { expectNoViolations } from './support/accessibility.ts'
import { enterStudentId, openItem } from './support/assignmentStudent.ts'
import {
  createAssignment,
  downloadAppWithAssignment,
  enterPassword,
  saveTeacherFile,
} from './support/assignmentTeacher.ts'
import { AT_ROOT_OF_ORIGIN, expect, open, test } from './support/fixtures.ts'
import { pickFiles, readScores } from './support/grading.ts'
import { openFunctions } from './support/mapreduce.ts'

test.use(AT_ROOT_OF_ORIGIN)

test.use({ fresh: true })

const lectureWith = (title: string, keyStep: object, fields: object = {}) => ({
  schema: 'clusterscope-lecture/1',
  id: 'own',
  title,
  ...fields,
  sections: [{ id: 'section', title: 'Section', stops: [{ id: 'stop', title: 'Stop', text: true, beats: [keyStep] }] }],
})
const choices = [
  { text: 'Yes', correct: true, explanation: 'The secret reason.' },
  { text: 'No', explanation: 'Count again.' },
]
const homework = (points: number) =>
  lectureWith('Homework', { id: 'question', claim: 'Is it fresh?', points, choices }, { assignment: {} })

async function openOnTeachPage(page: Page, file: object) {
  await teachPage.open(page).click()
  await pickFiles(page, [{ name: 'own.json', content: JSON.stringify(file) }], assignmentDrafts.openFile)
}

/** Stores drafts as version 1.0 did. */
const storeOldDrafts = (page: Page, files: object[]) =>
  page.evaluate((all) => {
    const list = all.map((file, i) => {
      localStorage.setItem(`clusterscope.draft.1-${i}`, JSON.stringify({ file, originalClaims: [] }))
      return { id: `1-${i}`, title: 'Homework', isEdited: true, isAssignment: true }
    })
    localStorage.setItem('clusterscope.drafts', JSON.stringify(list))
  }, files)

test('an assignment has one draft, and a file with another version leads to a question', async ({ page }) => {
  await open(page, '#/teach')
  await openOnTeachPage(page, homework(1))
  await expect(assignmentEditor.points(page)).toHaveValue('1')
  await openOnTeachPage(page, homework(1))
  await assignmentEditor.points(page).fill('2')

  await openOnTeachPage(page, homework(1))
  await expect(assignmentDrafts.question(page)).toBeVisible()
  await expectNoViolations(page, 'the question about two versions')
  await assignmentDrafts.keepBrowser(page).click()
  await expect(assignmentEditor.points(page)).toHaveValue('2')

  const otherTab = await page.context().newPage()
  await open(otherTab, '#/teach')
  await openOnTeachPage(otherTab, homework(3))
  await assignmentDrafts.keepFile(otherTab).click()
  await expect(assignmentEditor.points(otherTab)).toHaveValue('3')
  await expect(assignmentEditor.points(page)).toHaveValue('3')
  await teachPage.open(page).click()
  await expect(teachPage.draft(page, 'Homework')).toHaveCount(1)
})

test('the teacher chooses between two drafts that version 1.0 stored for one assignment', async ({ page }) => {
  await open(page, '#/teach')
  await storeOldDrafts(page, [homework(1), homework(1), homework(4)])
  await page.reload()
  await teachPage.edit(teachPage.draft(page, 'Homework').first()).click()
  await assignmentDrafts.keepOlder(page).click()
  await expect(assignmentEditor.points(page)).toHaveValue('4')
  await teachPage.open(page).click()
  await expect(teachPage.draft(page, 'Homework')).toHaveCount(1)
})

test('an opened lecture stays in the list once, and the Teach page never cuts its text', async ({ page }) => {
  const file = lectureWith('Clocks', { claim: 'Time', body: { paragraph: 'Short.' } })
  await open(page, '#/teach')
  for (let i = 0; i < 2; i++) {
    await openOnTeachPage(page, file)
    await expect(assignmentDrafts.paragraph(page)).toHaveValue('Short.')
  }
  await teachPage.open(page).click()
  await assignmentDrafts.newLecture(page).click()
  await teachPage.open(page).click()
  await teachPage.edit(teachPage.draft(page, 'Clocks')).click()

  const long = 'x'.repeat(632)
  await assignmentDrafts.paragraph(page).fill(long)
  await teachPage.open(page).click()
  await assignmentDrafts.export(teachPage.draft(page, 'Clocks')).click()
  await expect(assignmentDrafts.shorten(page)).toBeVisible()
  await expect(page.getByRole('dialog')).toHaveCount(0)
  await page.reload()
  await teachPage.edit(teachPage.draft(page, 'Clocks')).click()
  await expect(assignmentDrafts.paragraph(page)).toHaveValue(long)
})

function saveToDisk(testInfo: TestInfo, name: string, content: Buffer | string): string {
  writeFileSync(testInfo.outputPath(name), content)
  return pathToFileURL(testInfo.outputPath(name)).href
}

const saveApp = async (testInfo: TestInfo, request: APIRequestContext) =>
  saveToDisk(testInfo, 'clusterscope.html', await (await request.get('clusterscope.html')).body())

/** Opens another local file in the same tab, and returns everything that it finds in the storages. */
async function readStoragesFromOtherFile(page: Page, testInfo: TestInfo): Promise<string> {
  await page.goto(saveToDisk(testInfo, 'report.html', '<!doctype html><title>Report</title>'))
  return page.evaluate(async () =>
    JSON.stringify([localStorage, sessionStorage, await indexedDB.databases(), window.name]),
  )
}

const ANSWER_KEY = /correct|solution|hidden_input|secret|answers/

test('in the single file, no other local file can read an answer key', async ({ page, request }, testInfo) => {
  const app = await saveApp(testInfo, request)
  const items = ['Shuffle', 'Count server errors']
  await createAssignment(page, { title: 'Week 3', topics: ['MapReduce'], items }, app)
  await assignmentEditor.points(page).fill('7')
  const { content } = await saveTeacherFile(page)
  const found = await readStoragesFromOtherFile(page, testInfo)
  expect(found).toContain('Week 3')
  expect(found).not.toMatch(ANSWER_KEY)

  const otherTab = await page.context().newPage()
  await page.close()
  await otherTab.goto(`${app}#/teach`)
  await teachPage.edit(teachPage.draft(otherTab, 'Week 3')).click()
  await enterPassword(otherTab, 'wrong horse')
  await expect(password.wrong(otherTab)).toBeVisible()
  await expectNoViolations(otherTab, 'the password dialog')
  await enterPassword(otherTab)
  await expect(assignmentEditor.points(otherTab)).toHaveValue('7')
  expect(JSON.parse(String((await saveTeacherFile(otherTab)).content))).toEqual(JSON.parse(String(content)))

  const studentsFile = (await downloadAppWithAssignment(otherTab)).content
  const prepared = JSON.parse(readFileSync('public/lectures/assignment-mapreduce.json', 'utf8'))
  expect(readFileSync(new URL(app), 'utf8')).toContain(prepared.summary)
  expect(String(studentsFile)).not.toContain(prepared.summary)
  await otherTab.goto(`${saveToDisk(testInfo, 'week-3.html', studentsFile)}#/teach`)
  await expect(assignmentDrafts.noPrepared(otherTab)).toBeVisible()
  await expect(handOut.editCopy(handOut.prepared(otherTab, 'MapReduce'))).toHaveCount(0)
})

test('the single file encrypts a teacher’s trial answers and job drafts', async ({ page, request }, testInfo) => {
  const app = await saveApp(testInfo, request)
  const code = (name: string) => `(file, line) => { emit('secret ${name}', 1) }`
  await createAssignment(page, { title: 'Week 3', topics: ['MapReduce'], items: ['Count server errors'] }, app)
  await assignmentEditor.handOut(page).click()
  await handOut.tryAsStudent(page.getByRole('dialog')).click()
  await enterStudentId(page, 'me')
  await openItem(page, 0)
  await task.code(task.panel(page), 'map').fill(code('trial'))
  expect(await readStoragesFromOtherFile(page, testInfo)).not.toMatch(ANSWER_KEY)

  // A replay is a link to a run, in a tab that does not know the password.
  const blank = JSON.parse(readFileSync('public/scenarios/mapreduce-new.json', 'utf8'))
  const job = { map: code('replay'), reduce: '(key) => { emit(key, 1) }' }
  const scenario = { ...blank, config: { ...blank.config, job, combiner: false } }
  const openJobEditorOfReplay = async () => {
    await page.goto(`${app}#/mapreduce/~${compressForUrl({ v: 2, scenario })}`)
    await openFunctions(page)
    await enterPassword(page)
    return jobEditor.code(page, 'map')
  }
  await (await openJobEditorOfReplay()).fill(code('draft'))
  expect(await readStoragesFromOtherFile(page, testInfo)).not.toMatch(ANSWER_KEY)
  await expect(await openJobEditorOfReplay()).toHaveText(code('draft'))

  await page.goto('about:blank')
  await page.goto(`${app}#/`)
  await student.continueLink(page, 'Week 3').click()
  await enterPassword(page)
  await expect(student.overview(page)).toBeVisible()
  await openItem(page, 0)
  await expect(task.code(task.panel(page), 'map')).toHaveText(code('trial'))
})

test('the single file encrypts the stored hand-ins', async ({ page, request }, testInfo) => {
  const app = await saveApp(testInfo, request)
  const handIn = { schema: 'clusterscope-handin/1', assignment: 'assignment-quorums', student: 'ada', answers: {} }
  await page.goto(`${app}#/grade`)
  await pickFiles(page, [{ name: 'ada.json', content: JSON.stringify(handIn) }])
  await expect(password.fields(page)).toHaveCount(2)
  await page.keyboard.press('Escape')
  await gradingPage.enterPassword(page).click()
  await enterPassword(page)
  await expect(gradingPage.saved(page)).toBeVisible()
  await readStoragesFromOtherFile(page, testInfo)
  const stored = await page.evaluate(async () => {
    const toPromise = <Result>(sent: IDBRequest<Result>) =>
      new Promise<Result>((resolve) => sent.addEventListener('success', () => resolve(sent.result)))
    const database = await toPromise(indexedDB.open('clusterscope.grading'))
    return toPromise(database.transaction('results').objectStore('results').getAll())
  })
  expect(stored).toEqual([expect.stringMatching(/^clusterscope-encrypted\/2:scrypt-131072-8-1\.[\w.:-]+$/)])
  await page.goto(`${app}#/grade`)
  await enterPassword(page)
  expect(await readScores(page)).toEqual({ ada: 0 })
})

test('the single file encrypts the drafts of version 1.0, and loses none', async ({ page, request }, testInfo) => {
  const app = await saveApp(testInfo, request)
  await readStoragesFromOtherFile(page, testInfo)
  await storeOldDrafts(page, [homework(5)])
  await page.goto(`${app}#/teach`)
  await expect(password.fields(page)).toHaveCount(2)
  await page.keyboard.press('Escape')
  await password.protect(page).click()
  await enterPassword(page)
  await expect(password.protect(page)).toBeHidden()
  expect(await readStoragesFromOtherFile(page, testInfo)).not.toMatch(ANSWER_KEY)

  await page.goto(`${app}#/teach`)
  await teachPage.edit(teachPage.draft(page, 'Homework')).click()
  await enterPassword(page)
  await expect(assignmentEditor.points(page)).toHaveValue('5')
})
