import { execFileSync } from 'node:child_process'
import { mkdirSync, writeFileSync } from 'node:fs'
import { pathToFileURL } from 'node:url'
import type { Browser, Page } from '@playwright/test'
import { gradingPage } from './locators/assignmentResults.ts'
import { student } from './locators/assignmentStudent.ts'
import { assignmentEditor, handOut } from './locators/assignmentTeacher.ts'
import { common } from './locators/common.ts'
import { task } from './locators/study.ts'
import { enterStudentId, handIn, openItem } from './support/assignmentStudent.ts'
import {
  copyStudentLink,
  createAssignment,
  downloadAppWithAssignment,
  downloadStudentCopy,
  enterPassword,
  saveTeacherFile,
} from './support/assignmentTeacher.ts'
import { AT_ROOT_OF_ORIGIN, expect, open, test } from './support/fixtures.ts'
import { downloadWith, pickFiles, readScores, replayAnswer } from './support/grading.ts'
import { newReturningVisitorContext } from './support/reusedPage.ts'

test.use(AT_ROOT_OF_ORIGIN)

test.use({ fresh: true })

const [PROBLEM, QUESTION, TASK] = ['Quorum overlap', 'The smallest read quorum', 'Read a failed write']

const runGradeVerb = (...args: string[]) =>
  JSON.parse(String(execFileSync(process.execPath, ['src/cli/main.ts', 'grade', ...args])))

/** Each student has a browser profile of their own. */
async function solve(browser: Browser, link: string, id: string, work: (page: Page) => Promise<void>) {
  const context = await newReturningVisitorContext(browser)
  const page = await context.newPage()
  await page.goto(link)
  await enterStudentId(page, id)
  await work(page)
  const file = await handIn(page)
  await context.close()
  return file
}

async function crashReplicas(page: Page, replicas: string[]) {
  await openItem(page, TASK)
  for (const replica of replicas) {
    await task.machine(page, replica).click()
    await common.crashButton(page).click()
  }
}

test('an assignment goes from a teacher to two students and back, and the command gives the same scores', async ({
  page,
  browser,
}, testInfo) => {
  await createAssignment(page, { title: 'Week 5', topics: ['Quorums'], items: [PROBLEM, QUESTION, TASK] })
  const folder = testInfo.outputPath('class')
  const teacherFile = testInfo.outputPath('assignment.json')
  mkdirSync(folder, { recursive: true })
  writeFileSync(teacherFile, (await saveTeacherFile(page)).content)
  await page.reload()
  const link = await copyStudentLink(page)
  const { answers } = runGradeVerb(teacherFile, '--model-answers', 'ada')
  const entries = Object.values<{ entries?: string[] }>(answers).flatMap(({ entries = [] }) => entries)

  const files = [
    await solve(browser, link, 'ada', async (page) => {
      await openItem(page, PROBLEM)
      for (const [i, entry] of entries.entries()) {
        const part = page.locator('[data-problem-part]').nth(i)
        const field = part.getByRole('textbox').or(part.getByRole('radio', { name: entry, exact: true }))
        await ((await field.getAttribute('type')) === 'radio' ? field.check() : field.fill(entry))
      }
      await openItem(page, QUESTION)
      await student.choices(page).filter({ hasText: 'R = 4' }).click()
      await crashReplicas(page, ['N3', 'N4'])
      await expect(student.savedTask(page, 'met')).toBeVisible()
    }),
    await solve(browser, link, 'ben', async (page) => {
      await openItem(page, QUESTION)
      await student.choices(page).filter({ hasText: 'R = 4' }).click()
      await crashReplicas(page, ['N3'])
      await expect(student.savedTask(page, 'missed')).toBeVisible()
    }),
  ]
  for (const { name, content } of files) writeFileSync(`${folder}/${name}`, content)
  const { students, rejected } = runGradeVerb(teacherFile, folder)
  expect(rejected).toEqual([])
  expect(students).toMatchObject([
    { id: 'ada', score: students[0].max },
    { id: 'ben', score: 1 },
  ])

  await open(page, '#/grade')
  await pickFiles(page, files)
  await expect(gradingPage.studentRows(page)).toHaveCount(2)
  expect(await readScores(page)).toEqual({ ada: students[0].score, ben: students[1].score })
  const failed = students[1].items.find(({ score, answer }) => score === 0 && answer !== undefined)
  const replay = await replayAnswer(page, 'ben', failed.id)
  await replay.keyboard.press('End')
  await expect(task.machine(replay, 'N3')).toContainText('crashed')
  await expect(task.machine(replay, 'N4')).not.toContainText('crashed')
})

test('an assignment goes from a teacher to a student and back with files alone, without a network', async ({
  page,
  browser,
  request,
}, testInfo) => {
  const save = (name: string, content: Buffer) => {
    writeFileSync(testInfo.outputPath(name), content)
    return pathToFileURL(testInfo.outputPath(name)).href
  }
  const app = save('clusterscope.html', await (await request.get('clusterscope.html')).body())
  await page.context().setOffline(true)
  await createAssignment(page, { title: 'Week 4', topics: ['Quorums'], items: [QUESTION] }, app)
  const week4 = save('week-4.html', (await downloadAppWithAssignment(page)).content)

  await page.goto('about:blank')
  await createAssignment(page, { title: 'Week 5', topics: ['Quorums'], items: [QUESTION, TASK] }, app)
  // The second file is downloaded from the first, through the offer that replaces the link.
  await page.goto(`${week4}#/editor`)
  await enterPassword(page)
  await assignmentEditor.handOut(page).click()
  await handOut.copyLink(page.getByRole('dialog')).click()
  await expect(handOut.linkToDisk(page)).toBeVisible()
  const { content } = await downloadWith(handOut.downloadInstead(page))
  const week5 = save('week-5.html', content)
  const embedded = [...String(content).matchAll(/type="application\/json">([^<]*)/g)].map(([, json]) => json ?? '')
  const copy = JSON.parse(String((await downloadStudentCopy(page)).content))
  expect(embedded.map((json) => JSON.parse(json))).toEqual([copy])
  expect(embedded[0]).not.toMatch(/"(?:correct|solution|answer|notes|hidden_input)":/)

  const context = await browser.newContext({ offline: true })
  const studentPage = await context.newPage()
  await studentPage.goto(week5)
  await enterStudentId(studentPage, 'ada')
  await openItem(studentPage, QUESTION)
  const choice = student.choices(studentPage).filter({ hasText: 'R = 4' })
  await choice.click()
  await studentPage.reload()
  await expect(choice).toHaveAttribute('aria-pressed', 'true')
  await crashReplicas(studentPage, ['N3', 'N4'])
  await expect(student.savedTask(studentPage, 'met')).toBeVisible()

  // The other file shares the tab and the storage.
  await studentPage.goto(week4)
  await enterStudentId(studentPage, 'ada')
  await expect(student.items(studentPage)).toHaveText([student.status.none])
  await studentPage.goto(week5)
  await student.home(studentPage).click()
  await student.backToAssignment(studentPage).click()
  await expect(student.overview(studentPage)).toBeVisible()
  const file = await handIn(studentPage)
  await context.close()

  await page.goto(`${week4}#/grade`)
  await pickFiles(page, [{ name: 'week-5.html', content }], gradingPage.openAssignmentFile)
  await expect(gradingPage.studentCopyRefusal(page)).toBeVisible()
  await pickFiles(page, [file])
  await expect(gradingPage.studentRows(page)).toHaveCount(1)
  const points = [...(embedded[0] ?? '').matchAll(/"points":(\d+)/g)].map(([, value]) => Number(value))
  expect(await readScores(page)).toEqual({ ada: points.reduce((sum, value) => sum + value) })
})
