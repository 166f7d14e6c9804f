// The steps of a teacher who grades hand-ins.
import { readFileSync } from 'node:fs'
import type { Locator, Page } from '@playwright/test'
import type { HandInFile } from '../../../src/assignments/grades.ts'
import { gradingPage } from '../locators/assignmentResults.ts'
import { waitUntilReady } from './fixtures.ts'

/** Picks files with "Add files", or with another button that opens the file picker. */
export async function pickFiles(page: Page, files: readonly HandInFile[], button = gradingPage.addFiles) {
  const chooser = page.waitForEvent('filechooser')
  await button(page).click()
  const mimeType = 'application/octet-stream'
  await (await chooser).setFiles(files.map(({ name, content }) => ({ name, mimeType, buffer: Buffer.from(content) })))
}

export async function dropFiles(page: Page, files: readonly HandInFile[]) {
  const dataTransfer = await page.evaluateHandle(
    (dropped) => {
      const transfer = new DataTransfer()
      for (const { name, bytes } of dropped) transfer.items.add(new File([new Uint8Array(bytes)], name))
      return transfer
    },
    files.map(({ name, content }) => ({ name, bytes: [...Buffer.from(content)] })),
  )
  for (const type of ['dragenter', 'drop']) await page.getByRole('main').dispatchEvent(type, { dataTransfer })
}

/** Returns the scores in the visible page of the students' table, by student ID. */
export async function readScores(page: Page): Promise<Record<string, number>> {
  await gradingPage.studentsTab(page).click()
  const rows = await gradingPage
    .studentRows(page)
    .evaluateAll((all) =>
      all.map(({ children: [id, score] }) => [id?.querySelector('button')?.textContent, score?.textContent]),
    )
  return Object.fromEntries(rows.map(([id, score]) => [id, Number.parseFloat(score ?? '')]))
}

/** Opens the dialog with a student's answers and returns it. */
export async function openStudent(page: Page, studentId: string): Promise<Locator> {
  await gradingPage.studentsTab(page).click()
  await gradingPage.student(page, studentId).click()
  return page.getByRole('dialog')
}

/** Follows a link that opens a new tab, and returns that tab. The caller closes it. */
export async function openInNewTab(link: Locator): Promise<Page> {
  const opening = link.page().context().waitForEvent('page')
  await link.click()
  const tab = await opening
  await waitUntilReady(tab)
  return tab
}

/** Replays one answer of a student in a new tab, and returns that tab. The caller closes it. */
export async function replayAnswer(page: Page, studentId: string, itemId: string): Promise<Page> {
  const tab = await openInNewTab(gradingPage.replay(gradingPage.item(await openStudent(page, studentId), itemId)))
  await page.keyboard.press('Escape')
  return tab
}

export async function downloadFromMenu(page: Page, entry: typeof gradingPage.downloadCsv) {
  await gradingPage.downloadMenu(page).click()
  return downloadWith(entry(page))
}

export async function deleteResults(page: Page) {
  await gradingPage.deleteResults(page).click()
  await gradingPage.deleteEverything(page).click()
  await gradingPage.chooseFiles(page).waitFor()
}

export async function downloadWith(button: Locator) {
  const download = button.page().waitForEvent('download')
  await button.click()
  const file = await download
  return { name: file.suggestedFilename(), content: readFileSync(await file.path()) }
}
