import { execFileSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { pathToFileURL } from 'node:url'
import type { Page } from '@playwright/test'
import { strFromU8, unzipSync } from 'fflate'
import { PDFDocument } from 'pdf-lib'
import { common } from './locators/common.ts'
import { exporting } from './locators/exporting.ts'
import { expectNoViolations } from './support/accessibility.ts'
import { downloadExport } from './support/downloadExport.ts'
import { expect, open, test } from './support/fixtures.ts'
import { openLectureFile } from './support/lectures.ts'
import { modelOf } from './support/model.ts'

// Use reduced motion so that colors are not measured halfway through a fade.
test.use({ contextOptions: { reducedMotion: 'reduce' } })

async function openExportDialog(page: Page) {
  await open(page, '#/chord/chord-join-50/10')
  await common.shareMenu(page).click()
  await exporting.openItem(page).click()
  await expect(page.getByRole('dialog')).toBeVisible()
}

test('the exported SVG is self-contained and has the same text as the screen', async ({ page }) => {
  const model = await modelOf('chord-join-50')
  await openExportDialog(page)
  const { name, content } = await downloadExport(page, exporting.svg)
  expect(name).toBe('node-50-joins-the-ring.svg')
  const svg = content.toString()
  const read = await page.evaluate(
    (text) => {
      const parsed = new DOMParser().parseFromString(text, 'image/svg+xml')
      const words = [...parsed.querySelectorAll('text')].map((item) => item.textContent).join(' ')
      const ids = new Set([...parsed.querySelectorAll('[id]')].map(({ id }) => id))
      const named = [...text.matchAll(/url\(#([^)]+)\)/g)].map(([, id]) => id ?? '')
      return {
        words,
        faults: parsed.querySelectorAll('parsererror').length,
        lost: named.filter((id) => !ids.has(id)),
      }
      // Remove the style sheet, because parsing it would violate the page's Content Security Policy.
    },
    svg.replace(/<style>.*?<\/style>/s, ''),
  )
  expect(read).toMatchObject({ faults: 0, lost: [] })
  // The SVG splits the sentence into lines and spans, so ignore whitespace.
  const withoutSpaces = (text: string) => text.replace(/\s/g, '')
  expect(withoutSpaces(read.words)).toContain(withoutSpaces(model.narrationAt(10)))
  expect(read.words).toContain('notify(50)')
  expect(svg).not.toMatch(/var\(|<script|foreignObject|(?:href|src)="(?!#|data:)|url\((?!#|data:)/)
})

test('exported code keeps its spaces and tabs', async ({ page, context }) => {
  const beats = [{ claim: 'Code', body: { code: 'a = 1   # spaces\nb = 2\t# tab' } }]
  const sections = [{ title: 'Section', stops: [{ title: 'Stop', text: true, beats }] }]
  await openLectureFile(page, { schema: 'clusterscope-lecture/1', title: 'Code', sections })
  await exporting.openButton(page).click()
  const slide = strFromU8(unzipSync((await downloadExport(page, exporting.slides)).content)['ppt/slides/slide2.xml'])
  expect(slide).toContain('>a = 1   # spaces<')
  expect(slide).toContain('>b = 2   # tab<')

  // The PDF files and the HTML file draw the same picture.
  const file = test.info().outputPath('code.html')
  writeFileSync(file, (await downloadExport(page, exporting.htmlFile)).content)
  const exported = await context.newPage()
  await exported.goto(`${pathToFileURL(file).href}#2`)
  const comments = exported.locator('#picture text', { hasText: '#' })
  await expect(comments).toHaveText([/spaces/, /tab/])
  const columns = await comments.evaluateAll((texts: SVGTextElement[]) =>
    texts.map((text) => text.getStartPositionOfChar(text.textContent.indexOf('#')).x),
  )
  expect(Math.abs(columns[0] - columns[1])).toBeLessThan(1)
  expect(await comments.first().textContent()).toBe('a = 1   # spaces')
  await exported.close()
})

test('a run is exported as PNG, trace, slides, handout and animation', async ({ page }) => {
  const model = await modelOf('chord-join-50')
  await openExportDialog(page)
  await expectNoViolations(page, 'the dialog')

  await test.step('the PNG has two pixels per CSS pixel', async () => {
    const { content } = await downloadExport(page, exporting.png)
    const box = await page.locator('[data-stage]').boundingBox()
    expect(content.readUInt32BE(16)).toBe(Math.round(2 * (box?.width ?? 0)))
  })

  await test.step('the trace equals the output of the command line', async () => {
    const { name, content } = await downloadExport(page, exporting.trace)
    expect(name).toBe('node-50-joins-the-ring.jsonl')
    const file = 'public/scenarios/chord-join-50.json'
    const printed = execFileSync('node', ['src/cli/main.ts', 'trace', file])
    expect(content.toString()).toBe(printed.toString())
  })

  await test.step('the ShiViz log equals the output of the command line', async () => {
    const { name, content } = await downloadExport(page, exporting.shivizLog)
    expect(name).toBe('node-50-joins-the-ring.log')
    const printed = execFileSync('node', ['src/cli/main.ts', 'shiviz', 'chord-join-50'])
    expect(content.toString()).toBe(printed.toString())
  })

  await test.step('the key steps are exported as slides and a handout, and the page stays at its step', async () => {
    await expect(exporting.includeNotes(page)).not.toBeChecked()
    await exporting.includeNotes(page).check()
    const slides = await downloadExport(page, exporting.slides)
    expect(slides.name).toBe('node-50-joins-the-ring-with-notes.pptx')
    const parts = unzipSync(slides.content)
    expect(Object.keys(parts).filter((name) => /^ppt\/slides\/[^/]+\.xml$/.test(name))).toHaveLength(6)
    const textOf = (name: string) => Buffer.from(parts[name] ?? []).toString()
    const { question, notes } = model.keySteps[1].definition
    expect(textOf('ppt/slides/slide2.xml')).toContain(question)
    const altText = /descr="([^"]+)"/.exec(textOf('ppt/slides/slide3.xml'))?.[1]
    expect(altText).toMatch(/4, 8, 15, 20, 32, 35, 44, 50, 58.*58\D+50/)
    expect(altText).not.toContain(/<a:t>([^<]+)/.exec(textOf('ppt/slides/slide3.xml'))?.[1])
    expect(textOf('ppt/notesSlides/notesSlide2.xml')).toContain(`${question} ${notes}`)
    const countPages = async (button) =>
      (await PDFDocument.load((await downloadExport(page, button)).content)).getPageCount()
    await exporting.includeNotes(page).uncheck()
    expect(await countPages(exporting.pdfSlides)).toBe(6)
    expect(await countPages(exporting.pdfHandout)).toBe(3)
    await expect(page.locator('html')).not.toHaveAttribute('data-mode')
    await expect(page.locator('main')).toHaveAttribute('data-step', '10')
  })

  await test.step('a range of steps is exported as an animated GIF', async () => {
    await exporting.firstStep(page).fill('9')
    await exporting.lastStep(page).fill('11')
    const { name, content } = await downloadExport(page, exporting.gif)
    expect(name).toBe('node-50-joins-the-ring.gif')
    expect(content.toString('latin1').split('\x21\xf9\x04')).toHaveLength(4)
  })

  await test.step('a long animation export can be canceled, and the page returns to its step', async () => {
    await exporting.firstStep(page).fill('0')
    // Delay image decoding until Cancel is clicked, so that the export cannot finish first on a fast machine.
    await page.evaluate(() => {
      const { decode } = HTMLImageElement.prototype
      const pressed = new Promise((go) => {
        // The first click starts the export, and the second cancels it.
        let clicks = 0
        addEventListener('click', () => ++clicks === 2 && go(true))
      })
      HTMLImageElement.prototype.decode = function () {
        return pressed.then(() => decode.call(this))
      }
    })
    await exporting.gif(page).click()
    await expect(page.locator('main')).not.toHaveAttribute('data-step', '10')
    await exporting.cancel(page).click()
    await expect(page.getByRole('progressbar')).toBeHidden()
    await expect(page.locator('main')).toHaveAttribute('data-step', '10')
  })
})

test('a page that is not a run is exported as an image and as one slide', async ({ page }) => {
  await open(page, '#/tiers/rent')
  const headline = await page.locator('[data-testid="narration"] + p').textContent()
  const label = await page.locator('main svg text').first().textContent()
  const chartDescription = await page.locator('main svg[role="img"]').getAttribute('aria-label')
  const url = page.url()
  await common.shareMenu(page).click()
  await exporting.openItem(page).click()
  await expect(exporting.svg(page.getByRole('dialog'))).toBeVisible()
  await expectNoViolations(page, 'the dialog')
  expect((await downloadExport(page, exporting.svg)).content.toString()).toContain(`>${label}<`)
  const parts = unzipSync((await downloadExport(page, exporting.slides)).content)
  const slide = Buffer.from(parts['ppt/slides/slide1.xml']).toString()
  expect(slide).toContain(headline)
  // The slide shows the load, so its alt text must not describe the page's break-even chart.
  const altText = slide.match(/descr="([^"]*)"/)?.[1]
  expect(altText).toContain(label)
  expect(altText).not.toContain(chartDescription.split(/[.:]/)[0])
  expect(Object.keys(parts).filter((name) => name.endsWith('.png'))).toHaveLength(1)
  expect((await PDFDocument.load((await downloadExport(page, exporting.pdfSlides)).content)).getPageCount()).toBe(1)
  await expect(exporting.pdfSlides(page)).toBeFocused()
  await expect(page.locator('html')).not.toHaveAttribute('data-mode')
  expect(page.url()).toBe(url)
})
