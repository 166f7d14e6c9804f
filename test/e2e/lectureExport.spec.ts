import { execFileSync, spawnSync } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { pathToFileURL } from 'node:url'
import type { Page } from '@playwright/test'
import { strFromU8, unzipSync } from 'fflate'
import { PDFDocument } from 'pdf-lib'
import { PNG } from 'pngjs'
import { PROBLEM_TYPES } from '../../src/problems/problemTypes.ts'
import { exportedLecture, exporting, OMITTED_DETAIL_TEXT } from './locators/exporting.ts'
import { expectNoViolations } from './support/accessibility.ts'
import { downloadExport } from './support/downloadExport.ts'
import { delayRequests, expect, open, test } from './support/fixtures.ts'

// Use reduced motion so that colors are not measured halfway through a fade.
test.use({ contextOptions: { reducedMotion: 'reduce' } })

const MARKUP = `<script>alert(1)</script> ]]> & "a" 'b'`
const NON_LATIN = '节点 Узел 😀'
const USER_TEXT = `${MARKUP} ${NON_LATIN}`
const NOTES = `Secret answer ${USER_TEXT}`
const ring = JSON.parse(readFileSync('public/scenarios/chord-join-50.json', 'utf8'))

/** Five screens: two section titles, two key steps of an embedded run, and one key step of a page. */
const LECTURE = {
  schema: 'clusterscope-lecture/1',
  title: `Test ${USER_TEXT}`,
  sections: [
    {
      title: 'Rings',
      summary: `Summary\u0007 ${USER_TEXT}`,
      stops: [
        {
          title: 'Joining',
          scenario: ring,
          beats: [
            { at: 'start', claim: `First ${USER_TEXT}`, question: `Why ${MARKUP}?`, notes: NOTES },
            { at: 'end', claim: 'Node [50] has *joined*.', show: { pseudocode: true } },
          ],
        },
        { title: 'Skipped', optional: true, scenario: 'chord-join-50' },
      ],
    },
    {
      title: 'Clusters',
      stops: [
        { title: 'Sharing', page: 'mesos/sharing', beats: [{ at: '20/nothing', claim: 'Frameworks share nodes.' }] },
      ],
    },
  ],
}
const HEADLINES = ['Rings', `First ${USER_TEXT}`, 'Node 50 has joined.', 'Clusters', 'Frameworks share nodes.']

async function openLectureExportDialog(page: Page, lecture: object = LECTURE) {
  await open(page, '#/')
  const buffer = Buffer.from(JSON.stringify(lecture))
  await page.locator('input[type=file]').setInputFiles({ name: 'test.json', mimeType: 'application/json', buffer })
  await exporting.openButton(page).click()
  await expect(exporting.slides(page)).toBeVisible()
}

const isInstalled = (program: string, option: string) => spawnSync(program, [option]).error === undefined

/** Checks that each page of a PDF file contains its screen's headline, as text. */
function expectHeadlinesInPdf(file: string) {
  const withoutSpaces = (text: string) => text.replace(/\s/g, '')
  const pages = execFileSync('pdftotext', ['-raw', file, '-'], { encoding: 'utf8' }).split('\f').slice(0, -1)
  expect(pages.map(withoutSpaces)).toEqual(HEADLINES.map((text) => expect.stringContaining(withoutSpaces(text))))
}

test('the HTML file presents the lecture from disk, with keys, touch and hidden notes', async ({
  page,
  browser,
}, testInfo) => {
  await openLectureExportDialog(page)
  const file = testInfo.outputPath('lecture.html')
  await exporting.includeNotes(page).check()
  writeFileSync(file, (await downloadExport(page, exporting.htmlFile)).content)

  const context = await browser.newContext({ offline: true, hasTouch: true })
  const problems: string[] = []
  context.on('console', (message) => problems.push(message.text()))
  context.on('weberror', (error) => problems.push(error.error().message))
  context.on('request', (request) => /^(?:file|data):/.test(request.url()) || problems.push(request.url()))
  const audience = await context.newPage()
  await audience.goto(pathToFileURL(file).href)
  await expect(audience).toHaveTitle(LECTURE.title)
  const headline = audience.getByRole('heading', { level: 1 })
  for (const [i, text] of HEADLINES.entries()) {
    await expect(headline).toHaveText(text)
    await expect(audience.locator('#picture > svg')).toHaveCount(i === 0 || i === 3 ? 0 : 1)
    await audience.keyboard.press('ArrowRight')
  }
  await audience.keyboard.press('ArrowLeft')
  await expect(audience).toHaveURL(/#4$/)
  await audience.reload()
  await expect(headline).toHaveText(HEADLINES[3])

  const touch = await context.newCDPSession(audience)
  await touch.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [{ x: 100, y: 300 }] })
  await touch.send('Input.dispatchTouchEvent', { type: 'touchMove', touchPoints: [{ x: 300, y: 300 }] })
  await touch.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] })
  await expect(headline).toHaveText(HEADLINES[2])
  await expect(audience.locator('#picture')).toContainText('n.notify(')
  await exportedLecture.previous(audience).click()
  await expect(headline).toHaveText(HEADLINES[1])

  const popup = audience.waitForEvent('popup')
  await audience.keyboard.press('s')
  const speaker = await popup
  await expect(speaker.getByText(NOTES)).toBeVisible()
  await expect(audience.getByText(NOTES)).toHaveCount(0)
  await speaker.keyboard.press('k')
  await expect(audience.locator('#blank')).toBeInViewport({ ratio: 1 })
  await expect(speaker.locator('#blank')).toBeHidden()
  await speaker.keyboard.press('k')
  await speaker.keyboard.press('ArrowRight')
  await expect(headline).toHaveText(HEADLINES[2])
  await expect(headline.locator('mark')).toHaveText('joined')
  await expect(audience.locator('#blank')).toBeHidden()
  // The lecture has no screen 56.
  for (const key of ['5', '6', 'Enter']) await audience.keyboard.press(key)
  await expect(headline).toHaveText(HEADLINES[2])
  for (const key of ['5', '6', 'Backspace', 'Enter']) await audience.keyboard.press(key)
  await expect(headline).toHaveText(HEADLINES[4])
  for (const key of ['3', 'Escape', '2', 'Enter']) await speaker.keyboard.press(key)
  await expect(headline).toHaveText(HEADLINES[1])
  await audience.keyboard.press('p')
  await audience.waitForFunction(() => document.fullscreenElement !== null)
  expect(problems).toEqual([])
  await context.close()
})

test('the PowerPoint file has one slide for each screen, and opens in LibreOffice', async ({ page }, testInfo) => {
  await openLectureExportDialog(page)
  await expectNoViolations(page, 'the dialog')
  const readAppState = () =>
    page.evaluate(() => [location.href, history.length, Object.entries(localStorage), Object.entries(sessionStorage)])
  const before = await readAppState()
  await exporting.includeNotes(page).check()
  const { content } = await downloadExport(page, exporting.slides)
  expect(await readAppState()).toEqual(before)
  await expect(page.locator('iframe')).toHaveCount(0)

  const parts = unzipSync(content)
  const textOf = (name: string) =>
    page.evaluate(
      (xml) => new DOMParser().parseFromString(xml, 'text/xml').documentElement.textContent,
      strFromU8(parts[name]),
    )
  expect(Object.keys(parts).filter((name) => /^ppt\/slides\/[^/]+\.xml$/.test(name))).toHaveLength(5)
  for (const [i, headline] of HEADLINES.entries())
    expect(await textOf(`ppt/slides/slide${i + 1}.xml`)).toContain(headline)
  expect(await textOf('ppt/notesSlides/notesSlide2.xml')).toContain(NOTES)
  expect(Object.keys(parts).filter((name) => name.endsWith('.png'))).toHaveLength(3)
  // At this size per figure, a lecture of 85 screens stays under 15 MB.
  expect(content.length / 3).toBeLessThan(15e6 / 85)

  test.skip(
    !isInstalled('soffice', '--version') || !isInstalled('pdftotext', '-v'),
    'LibreOffice or Poppler is not installed',
  )
  const file = testInfo.outputPath('lecture.pptx')
  writeFileSync(file, content)
  const profile = `-env:UserInstallation=${pathToFileURL(testInfo.outputPath('profile')).href}`
  execFileSync('soffice', [profile, '--headless', '--convert-to', 'pdf', '--outdir', testInfo.outputDir, file])
  expectHeadlinesInPdf(testInfo.outputPath('lecture.pdf'))
})

test('the PDF slides have one page for each screen, and the handout has notes only on request', async ({
  page,
}, testInfo) => {
  await openLectureExportDialog(page)
  const save = async (name: string, button) => {
    writeFileSync(testInfo.outputPath(name), (await downloadExport(page, button)).content)
    return testInfo.outputPath(name)
  }
  const slides = await save('slides.pdf', exporting.pdfSlides)
  expect((await PDFDocument.load(readFileSync(slides))).getPageCount()).toBe(5)
  test.skip(!isInstalled('pdftotext', '-v'), 'Poppler is not installed')
  expectHeadlinesInPdf(slides)
  const readHandout = async () =>
    execFileSync('pdftotext', [await save('handout.pdf', exporting.pdfHandout), '-'], { encoding: 'utf8' })
  const forStudents = await readHandout()
  expect(forStudents).toContain(HEADLINES[4])
  expect(forStudents).not.toContain('Secret')
  expect(forStudents).toMatch(/^Test /m)
  await exporting.includeNotes(page).check()
  expect(await readHandout()).toContain(NOTES)
})

test('speaker notes are exported only on request, and the file name says so', async ({ page }) => {
  const beats = [{ claim: 'Public', question: 'Why?', notes: 'SecretAnswer' }]
  await openLectureExportDialog(page, {
    ...LECTURE,
    title: 'Week',
    sections: [{ title: 'S', stops: [{ title: 'T', text: true, beats }] }],
  })
  const hasComments = async (content: Buffer) =>
    (await PDFDocument.load(content)).getPages().some(({ node }) => (node.Annots()?.size() ?? 0) > 0)
  const hasText = (content: Uint8Array) => Buffer.from(content).includes('SecretAnswer')
  const hasTextInPart = (content: Buffer) => Object.values(unzipSync(content)).some(hasText)
  const formats = [
    [exporting.slides, 'week.pptx', hasTextInPart],
    [exporting.pdfSlides, 'week.pdf', hasComments],
    [exporting.htmlFile, 'week.html', hasText],
    [exporting.appFile, 'week-app.html', hasText],
  ] as const
  expect(hasText((await downloadExport(page, exporting.lectureFile)).content)).toBe(true)
  for (const isRequested of [false, true]) {
    for (const [button, fileName, hasNotes] of formats) {
      const { name, content } = await downloadExport(page, button)
      expect(name).toBe(isRequested ? fileName.replace('.', '-with-notes.') : fileName)
      expect(await hasNotes(content), name).toBe(isRequested)
    }
    await exporting.includeNotes(page).check()
  }
})

test('an export that waits for a scenario can be canceled, and the dialog still works', async ({ page }) => {
  await open(page, '#/lecture-2')
  await exporting.openButton(page).click()
  const release = await delayRequests(page, /\/scenarios\//)
  const waiting = page.waitForRequest(/\/scenarios\//)
  await exporting.slides(page).click()
  await waiting
  await expect(exporting.cancel(page)).toBeFocused()
  await page.keyboard.press('Enter')
  await expect(page.getByRole('progressbar')).toBeHidden()
  await expect(page.locator('iframe')).toHaveCount(0)
  await expect(page).toHaveURL(/#\/lecture-2$/)
  release()
  const { content } = await downloadExport(page, exporting.lectureFile)
  expect(JSON.parse(content.toString()).title).toBe(
    JSON.parse(readFileSync('public/lectures/lecture-2.json', 'utf8')).title,
  )
})

test('in PowerPoint, lists, choices and tasks are text, an answer follows its question, and an image keeps its colors', async ({
  page,
}) => {
  // This gradient has 4,096 colors, far more than the palette of a figure.
  const png = new PNG({ width: 64, height: 64 })
  for (let i = 0; i < 64 * 64; i++) png.data.set([4 * (i % 64), 4 * (i >> 6), 90, 255], 4 * i)
  const gradient = PNG.sync.write(png)
  const body = {
    paragraph: USER_TEXT,
    list: ['A *bold* item'],
    image: { src: `data:image/png;base64,${gradient.toString('base64')}`, alt: 'A gradient' },
  }
  const choices = [
    { text: 'Node 44', explanation: 'It comes first.' },
    { text: 'Node 58', correct: true, explanation: 'It follows node 50.' },
  ]
  const goals = [{ says: 'Node 50 is down.', check: [{ path: 'nodes.50.alive', equals: false }] }]
  const task = { goals, how: 'Click a node.', success: 'Crash node 50.' }
  const stops = [
    { title: 'Text', text: true, beats: [{ claim: 'A list', body }] },
    {
      title: 'Vote',
      scenario: 'chord-join-50',
      beats: [
        { at: 'start', claim: 'Which successor?', choices },
        { at: 'end', claim: 'Joined' },
      ],
    },
    { title: 'Task', scenario: 'chord-join-50', beats: [{ at: 'end', claim: 'Crash a node', task }] },
    { title: 'Practice', practice: 'chord-lookup', beats: [{ at: '7', claim: 'Try it' }] },
  ]
  await openLectureExportDialog(page, { ...LECTURE, sections: [{ title: 'S', stops }] })
  const parts = unzipSync((await downloadExport(page, exporting.slides)).content)
  const slides = await page.evaluate(
    (files) =>
      files.map((xml) =>
        [...new DOMParser().parseFromString(xml, 'text/xml').getElementsByTagName('a:p')].map(
          ({ textContent }) => textContent,
        ),
      ),
    [2, 3, 4, 5, 6, 7, 8, 9].map((number) => strFromU8(parts[`ppt/slides/slide${number}.xml`])),
  )
  const problem = (await PROBLEM_TYPES.find(({ id }) => id === 'chord-lookup').load())(7)
  expect(slides).toEqual([
    ['A list', 'S · Text', USER_TEXT, 'A bold item', '2'],
    ['Which successor?', 'S · Vote', 'A. Node 44', 'B. Node 58', '3'],
    ['Which successor?', 'S · Vote · Answer', 'A. Node 44', 'B. Node 58 ✓', 'It follows node 50.', '3'],
    ['Joined', 'S · Vote', '4'],
    ['Crash a node', 'S · Task', 'Click a node.', 'Goal: Node 50 is down.', '5'],
    ['Crash a node', 'S · Task · Answer', 'Solution: Crash node 50.', '5'],
    expect.arrayContaining(['S · Practice', ...problem.parts.map(({ label }) => label), '6']),
    expect.arrayContaining([...problem.parts.map(({ explanation }) => expect.stringContaining(explanation)), '6']),
  ])
  expect(strFromU8(parts['ppt/slides/slide2.xml'])).toMatch(/<a:buChar[^>]*><\/a:pPr>(?:(?!<a:pPr).)* item</)
  expect(Object.values(parts).some((bytes) => gradient.equals(bytes))).toBe(true)
})

test('pictures show the answers, and the whole ring and table of an exercise', async ({ page }) => {
  const nodes = [3, 11, 20, 29, 41, 52, 60, 75, 83, 97, 110, 121]
  const choices = [
    { text: 'Node 44', explanation: 'Earlier' },
    { text: 'Node 58', correct: true, explanation: 'Follows' },
  ]
  const stops = [
    { title: 'Vote', scenario: 'chord-join-50', beats: [{ at: 'start', claim: 'Which successor?', choices }] },
    { title: 'Practice', practice: 'chord-lookup', beats: [{ at: '7', claim: 'Try it' }] },
    {
      title: 'Ring',
      page: 'chord/exercise',
      beats: [{ at: `m=7&nodes=${nodes.join()}&question=lookup`, claim: 'Ours' }],
    },
  ]
  await openLectureExportDialog(page, { ...LECTURE, sections: [{ title: 'S', stops }] })
  const html = (await downloadExport(page, exporting.htmlFile)).content.toString()
  const slides = JSON.parse(/id="screens">(.*?)<\/script>/s.exec(html)[1])
  expect(slides.map(({ number }) => number)).toEqual([1, 2, 2, 3, 3, 4])
  const [, question, answer, problem, solution, exercise] = slides.map(({ picture }) => picture)
  expect(question).toContain('>Node 44<')
  expect(question).not.toContain('Follows')
  expect(answer).toContain('Follows')
  const { parts } = (await PROBLEM_TYPES.find(({ id }) => id === 'chord-lookup').load())(7)
  expect(problem).not.toContain(`${parts[0].label}: `)
  expect(solution).toContain(`${parts[0].label}: `)
  expect(exercise).not.toContain(OMITTED_DETAIL_TEXT)
  expect(exercise).toContain('<circle')
  // Each node has a row, and the start of finger 6 appears only there.
  for (const node of nodes) expect(exercise).toContain(`>${(node + 64) % 128}<`)
})

test('exports typeset formulas, and PowerPoint keeps the simple ones as text', async ({ page, browser }, testInfo) => {
  const body = { list: ['Takes $\\log_2 N$ hops', '$\\frac{N}{2}$'] }
  const beats = [{ claim: 'A quorum has *$\\frac{N+1}{2}$ nodes*.', notes: 'Say $\\sqrt{2}$.', body }]
  const sections = [{ title: 'Sizes', stops: [{ title: 'Quorums', text: true, beats }] }]
  await openLectureExportDialog(page, { ...LECTURE, formulas: true, sections })
  await exporting.includeNotes(page).check()
  const parts = unzipSync((await downloadExport(page, exporting.slides)).content)
  const slide = strFromU8(parts['ppt/slides/slide2.xml'])
  expect(slide).toContain('<a:t>log</a:t>')
  expect(slide).toContain('descr="N/2"')
  expect(slide).not.toContain('$')
  expect(strFromU8(parts['ppt/notesSlides/notesSlide2.xml'])).toContain('Say √2.')

  const [pdf, html] = [testInfo.outputPath('lecture.pdf'), testInfo.outputPath('lecture.html')]
  writeFileSync(pdf, (await downloadExport(page, exporting.pdfSlides)).content)
  writeFileSync(html, (await downloadExport(page, exporting.htmlFile)).content)
  const audience = await browser.newPage({ offline: true })
  await audience.goto(`${pathToFileURL(html).href}#2`)
  expect(await audience.locator('h1 mark > svg').getAttribute('aria-label')).toBe('(N + 1)/2')
  await audience.context().close()
  test.skip(!isInstalled('pdftotext', '-v'), 'pdftotext is not installed')
  expect(execFileSync('pdftotext', ['-raw', pdf, '-'], { encoding: 'utf8' })).toContain('(N + 1)/2')
})
