// The site is in a folder here, so other pages can read its storage, as other local files can read the single file's.
import { writeFileSync } from 'node:fs'
import { resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import type { Page, TestInfo } from '@playwright/test'
import { unzipSync } from 'fflate'
import { compressForUrl } from '../../src/store/url/urlCompression.ts'
import { box, createPdf, text } from '../support/pdfFiles.ts'
import { CHORD_SLIDES, createDeck } from '../support/slideDecks.ts'
import { gradingPage } from './locators/assignmentResults.ts'
import { password } from './locators/assignmentTeacher.ts'
import { editor } from './locators/lectureEditor.ts'
import { ownSlides } from './locators/ownSlides.ts'
import { lecture, speakerView } from './locators/presenting.ts'
import { teachPage } from './locators/topics.ts'
import { expectNoViolations } from './support/accessibility.ts'
import { enterPassword } from './support/assignmentTeacher.ts'
import { AT_ROOT_OF_ORIGIN, expect, open, test, waitUntilReady } from './support/fixtures.ts'
import { pickFiles, readScores } from './support/grading.ts'
import { chooseLectureFile, expectScreen } from './support/lectures.ts'

test.use({ fresh: true, contextOptions: { reducedMotion: 'reduce' } })

const SINGLE_FILE = pathToFileURL(resolve('dist/clusterscope.html')).href
const [TITLE, , SOLUTIONS] = CHORD_SLIDES.map(([title]) => title)

const textStop = (title: string, fields: object = {}) => ({
  id: title.toLowerCase(),
  title,
  text: true,
  beats: [{ claim: `${title} screen`, ...fields }],
})
const NOTE = 'PRIVATE note'
const PUBLIC_HEADLINE = textStop('Public').beats[0].claim
const LECTURE = {
  schema: 'clusterscope-lecture/1',
  id: 'week-3',
  title: 'Week 3',
  sections: [
    {
      id: 'rings',
      title: 'Rings',
      stops: [{ ...textStop('PRIVATE'), optional: true }, textStop('Public', { notes: NOTE })],
    },
  ],
}

/** Runs in a page. Returns every key and value of its storages as text, with bytes as Latin-1. */
async function readStorages(): Promise<string> {
  const toPromise = <Result>(sent: IDBRequest<Result>) =>
    new Promise<Result>((resolve) => sent.addEventListener('success', () => resolve(sent.result)))
  const found: unknown[] = [localStorage, sessionStorage]
  for (const { name } of await indexedDB.databases()) {
    const database = await toPromise(indexedDB.open(name))
    for (const store of database.objectStoreNames)
      for (const method of ['getAllKeys', 'getAll'])
        found.push(await toPromise(database.transaction(store).objectStore(store)[method]()))
    database.close()
  }
  const decode = (bytes: Uint8Array) => new TextDecoder('latin1').decode(bytes)
  return JSON.stringify(found, (_, value) => (value instanceof Uint8Array ? decode(value) : value))
}

/** Opens another page with the same storage in this tab. */
async function visitOtherPage(page: Page, app: string, testInfo: TestInfo): Promise<void> {
  const body = '<!doctype html><title>Other</title><link rel="icon" href="data:,">'
  writeFileSync(testInfo.outputPath('other.html'), body)
  await page.route('**/~student/', (route) => route.fulfill({ contentType: 'text/html', body }))
  await page.goto(app === SINGLE_FILE ? pathToFileURL(testInfo.outputPath('other.html')).href : '/~student/')
}

const isAskingBeforeClosing = (page: Page) =>
  page.evaluate(() => !dispatchEvent(new Event('beforeunload', { cancelable: true })))

async function waitUntilSaved(page: Page): Promise<void> {
  await expect(editor.saveStatus(page, 'saved')).toBeVisible()
  await expect.poll(() => isAskingBeforeClosing(page)).toBe(false)
}

const dropDeck = async (page: Page) =>
  page
    .locator('input[type=file]')
    .setInputFiles({ name: 'week 5.pdf', mimeType: '', buffer: await createDeck(CHORD_SLIDES) })

async function openSpeakerView(page: Page): Promise<Page> {
  const [speaker] = await Promise.all([page.context().waitForEvent('page'), page.keyboard.press('s')])
  return speaker
}

test('a PDF with covered text needs the password', async ({ page }) => {
  const content = `${text('Exercise', 40, 200)} ${text('Solution', 40, 100)} ${box(0, 30, 90, 200, 30)}`
  await open(page, '#/teach')
  const buffer = Buffer.from(await createPdf([{ content }]))
  await page.locator('input[type=file]').setInputFiles({ name: 'covered.pdf', mimeType: '', buffer })
  await expect(editor.saveStatus(page, 'locked')).toBeVisible()
  expect(await page.evaluate(readStorages)).not.toContain('%PDF')
  await enterPassword(page)
  await waitUntilSaved(page)
  expect(await page.evaluate(readStorages)).not.toMatch(/%PDF|Solution/)
  await page.reload()
  await enterPassword(page)
  await expect(ownSlides.page(page, 1)).toBeVisible()
})

for (const [place, app] of Object.entries({ 'in a folder': './', 'in the single file': SINGLE_FILE })) {
  test(`${place}, no other page reads a note or a skipped page, and the draft presents without the password`, async ({
    page,
  }, testInfo) => {
    const presented = page.locator('[data-mode=presenter]')
    await page.goto(`${app}#/teach`)
    await waitUntilReady(page)
    await dropDeck(page)
    await waitUntilSaved(page)
    expect(await page.evaluate(readStorages)).toContain('%PDF')

    await test.step('a note needs the password, and stays in the page if the teacher cancels', async () => {
      await editor.notes(page).pressSequentially('PRIVATE', { delay: 100 })
      await editor.row(page, SOLUTIONS).click()
      await expect(password.decisionsAdvice(page)).toBeVisible()
      await page.keyboard.press('Escape')
      await ownSlides.skip(page).check()
      await expect(editor.saveStatus(page, 'locked')).toBeVisible()
      expect(await isAskingBeforeClosing(page)).toBe(true)
      expect(await page.evaluate(readStorages)).not.toContain('PRIVATE')
      await password.enter(page).click()
      await enterPassword(page)
      await waitUntilSaved(page)
    })
    await editor.present(page).click()
    await expect(ownSlides.page(presented, 1)).toBeVisible()
    await visitOtherPage(page, app, testInfo)
    const found = await page.evaluate(readStorages)
    const picturedPages = [...found.matchAll(/page\/slides-\w+\.pdf\/(\d+)/g)].map(([, number]) => Number(number))
    expect(new Set(picturedPages)).toEqual(new Set([1, 2, 4, 5]))
    for (const secret of ['PRIVATE', '%PDF', ...CHORD_SLIDES[2]]) expect(found).not.toContain(secret)

    await test.step('without the password, the class sees the shown pages', async () => {
      await page.goto(`${app}#/teach`)
      await teachPage.present(teachPage.draft(page, TITLE)).click()
      await expect(password.continueWithout(page)).toBeVisible()
      await expectNoViolations(page, 'the password dialog before a presentation')
      await password.continueWithout(page).click()
      for (const [, text] of CHORD_SLIDES.toSpliced(2, 1).slice(0, 3)) {
        if (text !== CHORD_SLIDES[0][1]) await page.keyboard.press('ArrowRight')
        await expect(page.locator('main')).toContainText(text)
      }
    })
    await test.step('with the password, the draft is whole, also in the speaker view', async () => {
      await page.goto(`${app}#/editor`)
      await enterPassword(page)
      await expect(editor.notes(page)).toHaveValue('PRIVATE')
      await editor.row(page, SOLUTIONS).click()
      await expect(ownSlides.page(page, 3)).toBeVisible()
      await editor.present(page).click()
      await expect(ownSlides.page(presented, 1)).toBeVisible()
      const speaker = await openSpeakerView(page)
      await expect(speakerView.notes(speaker)).toContainText('PRIVATE')
      await expect(ownSlides.page(speakerView.mirror(speaker), 1)).toBeVisible()
    })
  })
}

test('plain drafts, ink and results of an earlier version are encrypted, and still open', async ({
  page,
}, testInfo) => {
  const handIn = { schema: 'clusterscope-handin/1', assignment: 'assignment-quorums', student: 'ada', answers: {} }
  // The root of an origin stores plain values, as the earlier version did everywhere.
  await page.route(/^[^/]*\/\/[^/]*\/(?!any\/path\/)/, async (route) =>
    route.fulfill({ response: await route.fetch({ url: route.request().url().replace('127.0.0.1', 'localhost') }) }),
  )
  await page.goto('/#/grade')
  await pickFiles(page, [{ name: 'ada.json', content: JSON.stringify(handIn) }])
  await expect.poll(() => page.evaluate(readStorages)).toContain('ada.json')
  await page.evaluate((file) => {
    localStorage.setItem('clusterscope.draft.1-1', JSON.stringify({ file, originalClaims: [] }))
    localStorage.setItem('clusterscope.drafts', JSON.stringify([{ id: '1-1', title: file.title, isEdited: true }]))
    for (const stop of ['private', 'public']) localStorage.setItem(`clusterscope.ink.lecture/week-3#${stop}/a/1`, '[]')
  }, LECTURE)

  await page.goto('./#/teach')
  await expect(password.fields(page)).toHaveCount(2)
  await page.keyboard.press('Escape')
  await password.protect(page).click()
  await enterPassword(page)
  await expect(password.protect(page)).toBeHidden()
  await expect.poll(() => page.evaluate(readStorages)).toContain(PUBLIC_HEADLINE)
  await visitOtherPage(page, './', testInfo)
  const found = await page.evaluate(readStorages)
  expect(found).not.toMatch(/PRIVATE|ada\.json/)
  expect(found).toContain('#private/a/1":"clusterscope-encrypted/2:')
  expect(found).toContain('#public/a/1":"[]"')

  await page.goto('./#/grade')
  await enterPassword(page)
  expect(await readScores(page)).toEqual({ ada: 0 })
  await expect(gradingPage.saved(page)).toBeVisible()

  await teachPage.open(page).click()
  await teachPage.present(teachPage.draft(page, 'Week 3')).click()
  await expectScreen(page, 'Rings')
  await page.keyboard.press('ArrowRight')
  await expect(page).toHaveURL(/\/public/)
  await page.reload()
  await password.continueWithout(page).click()
  await expectScreen(page, PUBLIC_HEADLINE)
  await page.reload()
  await enterPassword(page)
  await expectScreen(page, PUBLIC_HEADLINE)
  await expect(speakerView.notes(await openSpeakerView(page))).toContainText(NOTE)
})

test('a lecture file needs no password, and a reload keeps only what students get', async ({ page }) => {
  await open(page, '#/')
  await chooseLectureFile(page, LECTURE)
  await lecture.stop(page, 'Public').click()
  await expectScreen(page, PUBLIC_HEADLINE)
  await expect(page).toHaveURL(/\/public/)
  expect(await page.evaluate(readStorages)).not.toContain('PRIVATE')
  await page.reload()
  await expectScreen(page, PUBLIC_HEADLINE)
  await expect(lecture.studentsVersionNotice(page)).toBeVisible()
})

test('an earlier link keeps its optional stops after a reload, without a password', async ({ page }) => {
  const stops = [{ ...textStop('Extra'), optional: true }, textStop('Public')]
  await open(page, `#/lecture/~${compressForUrl({ ...LECTURE, sections: [{ title: 'Rings', stops }] })}`)
  await lecture.stop(page, 'Public').click()
  await expect(page).toHaveURL(/\/public/)
  await page.reload()
  await expectScreen(page, PUBLIC_HEADLINE)
  await expect(lecture.studentsVersionNotice(page)).toHaveCount(0)
  expect(await page.evaluate(() => JSON.stringify(sessionStorage))).toContain(stops[0].beats[0].claim)
})

test('a PDF that the browser refuses is not “saved”, and Save file still has it', async ({ page, baseURL }) => {
  await open(page, '#/teach')
  const devTools = await page.context().newCDPSession(page)
  await devTools.send('Storage.overrideQuotaForOrigin', { origin: new URL(baseURL).origin, quotaSize: 1 })
  await dropDeck(page)
  await expect(editor.saveStatus(page, 'refused')).toBeVisible()
  await editor.lectureTitle(page).fill('Week 5')
  await expect(editor.saveStatus(page, 'refused')).toBeVisible()
  expect(await isAskingBeforeClosing(page)).toBe(true)
  const [download] = await Promise.all([page.waitForEvent('download'), editor.save(page).click()])
  const zip = Buffer.concat(await (await download.createReadStream()).toArray())
  expect(Object.keys(unzipSync(zip))).toContainEqual(expect.stringMatching(/\.pdf$/))
  await page.reload()
  await expect(editor.saveStatus(page, 'missing')).toBeVisible()
})

test.describe('at the root of an origin', () => {
  test.use({ ...AT_ROOT_OF_ORIGIN, permissions: ['clipboard-read', 'clipboard-write'] })

  test('notes need no password, and Edit on the students’ link opens the draft', async ({ page }) => {
    await open(page, '#/')
    await chooseLectureFile(page, LECTURE)
    await editor.editButton(page).click()
    await waitUntilSaved(page)
    await editor.shareLink(page).click()
    await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toContain('#/lecture/~')
    const link = await page.evaluate(() => navigator.clipboard.readText())

    const otherTab = await page.context().newPage()
    await otherTab.goto(link)
    await editor.editButton(otherTab).click()
    await editor.row(otherTab, 'Public').click()
    await expect(editor.notes(otherTab)).toHaveValue(NOTE)
    await teachPage.open(page).click()
    await expect(teachPage.draft(page, 'Week 3')).toHaveCount(1)
    await editor.editOpenedCopy(otherTab).click()
    await expect(teachPage.draft(page, 'Week 3')).toHaveCount(2)
  })
})
