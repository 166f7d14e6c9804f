import { execFileSync, spawnSync } from 'node:child_process'
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { pathToFileURL } from 'node:url'
import type { Page } from '@playwright/test'
import * as fc from 'fast-check'
import { PNG } from 'pngjs'
import { findQuestionOfScreen } from '../../src/app/lecture/activity/questionState.ts'
import { findPartOfScreen } from '../../src/app/lecture/lectureScreens.ts'
import { formatScreenSuffix } from '../../src/app/lecture/routing/screenPaths.ts'
import { listLectureScreens } from '../../src/engine/lecture/lecture.ts'
import { createKeyStepArbitrary, createLectureFile, listGeneratedWords } from '../property/textScreenArbitraries.ts'
import { readLectureText } from '../support/lectures.ts'
import { exporting } from './locators/exporting.ts'
import { lecture as controls } from './locators/presenting.ts'
import { downloadExport } from './support/downloadExport.ts'
import { expect, test } from './support/fixtures.ts'
import { openLectureFile } from './support/lectures.ts'
import { listVisibleWords, type VisibleWord } from './support/visibleWords.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' }, viewport: { width: 1366, height: 768 } })

const SEED = Number(process.env.FUZZ_SEED ?? 108)

/** A lecture with text screens and with texts beside a run. The last question is followed by an answer screen. */
async function generateLecture(textScreens: number, screensBesideRun: number) {
  const keySteps = await fc.sample(createKeyStepArbitrary(), {
    seed: SEED,
    numRuns: textScreens + screensBesideRun,
    unbiased: true,
  })
  const beside = keySteps.slice(textScreens).map((keyStep) => ({ ...keyStep, at: 'start' }))
  const lastQuestion = keySteps.slice(0, textScreens).findLast(({ choices }) => choices)
  const beats = keySteps
    .slice(0, textScreens)
    .flatMap((keyStep) => (keyStep === lastQuestion ? [keyStep, { claim: 'The answer', answer: true }] : [keyStep]))
  return createLectureFile({ text: true, beats }, { scenario: 'chord-join-50', beats: beside })
}

function expectEveryWord(file: object, found: readonly { word: string }[]): void {
  const words = new Set(found.map(({ word }) => word))
  expect(listGeneratedWords(file).filter((word) => !words.has(word))).toEqual([])
}

/** Presents a whole lecture with the → key, and returns the words that the class has seen. */
async function presentToEnd(page: Page, file: { title: string }): Promise<VisibleWord[]> {
  const lecture = await readLectureText(JSON.stringify(file))
  await openLectureFile(page, file)
  await controls.start(page).click()
  const words: VisibleWord[] = []
  const readScreen = async () => {
    await page.evaluate(async () => {
      await document.fonts.ready
      await new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)))
    })
    words.push(...(await listVisibleWords(page)))
    await page.keyboard.press('ArrowRight')
  }
  for (const screen of listLectureScreens(lecture)) {
    await expect(page).toHaveURL(new RegExp(`${formatScreenSuffix(lecture, screen, false)}$`))
    await expect(page.locator('main[data-ready="true"]')).toBeVisible()
    const part = findPartOfScreen(lecture, screen)
    if (part?.body) await expect(page.locator('[role="group"][data-fit]')).toBeVisible()
    await readScreen()
    if (!part?.hasActivity || findQuestionOfScreen(lecture, screen)?.hasAnswerScreen !== false) continue
    await expect(page.locator('[data-phase="Reveal"]')).toBeVisible()
    await readScreen()
  }
  return words
}

test('a list shrinks until it fits, and a longer list continues on a further screen', async ({ page }) => {
  const items = (count: number, start: number) => Array.from({ length: count }, (_, i) => `item${start + i}`)
  const lists = [items(8, 0), items(20, 8).map((item, i) => (i % 4 === 0 ? item : `  ${item}`))]
  const file = createLectureFile({ text: true, beats: lists.map((list) => ({ claim: 'Items', body: { list } })) })
  const shown = (await presentToEnd(page, file)).filter(({ word }) => /^item\d/.test(word))
  expect(shown.map(({ word }) => word)).toEqual(items(28, 0))
  expect(Math.min(...shown.map(({ fontSize }) => fontSize))).toBeGreaterThanOrEqual(18)
  await page.reload()
  await expect(page.getByRole('heading', { level: 1 })).toContainText('(continued)')
  await expect(page.locator('main li li').last()).toContainText('item27')
  // The other tests rely on this: a word that is scrolled out of view does not count.
  await page
    .locator('main li li')
    .last()
    .evaluate((item) => {
      const content = item.closest('[data-fit]')
      if (content instanceof HTMLElement) content.style.maxHeight = '60px'
    })
  expect((await listVisibleWords(page)).map(({ word }) => word)).not.toContain('item27')
})

for (const viewport of [
  { width: 1366, height: 768 },
  { width: 1024, height: 768 },
])
  test(`presenter mode shows every word of random screens at ${viewport.width} px`, async ({ page }) => {
    await page.setViewportSize(viewport)
    const file = await generateLecture(6, 2)
    expectEveryWord(file, await presentToEnd(page, file))
  })

test('an export keeps the line breaks inside a text without spaces', async ({ page, browser }, testInfo) => {
  const paragraph = 'x'.repeat(400)
  await openLectureFile(page, createLectureFile({ text: true, beats: [{ claim: 'Headline', body: { paragraph } }] }))
  const html = await exportToFile(page, exporting.htmlFile, testInfo.outputPath('lecture.html'))
  const viewer = await browser.newPage()
  await viewer.goto(`${pathToFileURL(html).href}#2`)
  const lines = (await listVisibleWords(viewer)).filter(({ box }) => box)
  await viewer.close()
  expect(lines.map(({ word }) => word).join('')).toBe(paragraph)
})

const isInstalled = (program: string, option: string) => spawnSync(program, [option]).error === undefined

/** Lists the words of a PDF file that lie inside their page. */
function listWordsOfPdf(file: string, maxBottom = 1): { word: string }[] {
  const pages = execFileSync('pdftotext', ['-bbox', file, '-'], { encoding: 'utf8' }).split('<page ').slice(1)
  return pages.flatMap((page) => {
    const [width = 0, height = 0] = Array.from(page.matchAll(/(?:width|height)="([\d.]+)"/g), ([, size]) =>
      Number(size),
    )
    return [...page.matchAll(/xMax="([\d.]+)" yMax="([\d.]+)">(\w+)/g)]
      .filter(([, right, bottom]) => Number(right) <= width && Number(bottom) <= maxBottom * height)
      .map(([, , , word = '']) => ({ word }))
  })
}

function hasInk({ width, height, data }: PNG, [left, top, right, bottom]: NonNullable<VisibleWord['box']>): boolean {
  for (let y = Math.ceil(top * height); y < bottom * height; y++)
    for (let x = Math.ceil(left * width); x < right * width; x++)
      if ((data[4 * (y * width + x)] ?? 255) < 160) return true
  return false
}

async function exportToFile(page: Page, button: typeof exporting.slides, path: string): Promise<string> {
  await exporting.openButton(page).click()
  writeFileSync(path, (await downloadExport(page, button)).content)
  await page.keyboard.press('Escape')
  return path
}

test('the HTML file and both PDF files show every word of random screens', async ({ page, browser }, testInfo) => {
  test.slow()
  const file = await generateLecture(4, 1)
  await openLectureFile(page, file)
  const html = await exportToFile(page, exporting.htmlFile, testInfo.outputPath('lecture.html'))
  const viewer = await browser.newPage()
  await viewer.goto(pathToFileURL(html).href)
  const pictures: VisibleWord[][] = []
  const count = await viewer.evaluate(() => JSON.parse(document.getElementById('screens')?.textContent ?? '').length)
  for (let number = 2; number <= count; number++) {
    await viewer.keyboard.press('ArrowRight')
    await expect(viewer).toHaveURL(new RegExp(`#${number}$`))
    pictures.push(await listVisibleWords(viewer))
  }
  await viewer.close()
  expectEveryWord(file, pictures.flat())
  if (!isInstalled('pdftotext', '-v')) return
  // A PDF file has the same pictures as pixels. So a word is there if its position in the HTML file has ink.
  for (const format of ['pdfSlides', 'pdfHandout'] as const) {
    const pdf = await exportToFile(page, exporting[format], testInfo.outputPath(`${format}.pdf`))
    execFileSync('pdfimages', ['-png', pdf, testInfo.outputPath(`${format}-image`)])
    const images = readdirSync(testInfo.outputDir).filter((name) => name.startsWith(`${format}-image`))
    expect(images).toHaveLength(pictures.length)
    const drawn = images.sort().flatMap((name, i) => {
      const image = PNG.sync.read(readFileSync(testInfo.outputPath(name)))
      return pictures[i]?.filter(({ box }) => box && hasInk(image, box)) ?? []
    })
    expectEveryWord(file, [...drawn, ...listWordsOfPdf(pdf)])
  }
})

test('the PowerPoint file shows every word of random screens above its footer', async ({ page }, testInfo) => {
  test.skip(!isInstalled('soffice', '--version') || !isInstalled('pdftotext', '-v'), 'needs LibreOffice and Poppler')
  test.slow()
  const file = await generateLecture(8, 1)
  await openLectureFile(page, file)
  const slides = await exportToFile(page, exporting.slides, testInfo.outputPath('slides.pptx'))
  const profile = `-env:UserInstallation=${pathToFileURL(testInfo.outputPath('profile')).href}`
  execFileSync('soffice', [profile, '--headless', '--convert-to', 'pdf', '--outdir', testInfo.outputDir, slides])
  expectEveryWord(file, listWordsOfPdf(testInfo.outputPath('slides.pdf'), 0.92))
})
