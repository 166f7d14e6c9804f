import type { Locator, Page } from '@playwright/test'
import { exporting } from '../../e2e/locators/exporting.ts'
import { editor } from '../../e2e/locators/lectureEditor.ts'
import { CHORD_SLIDES, createDeck } from '../../support/slideDecks.ts'
import { type Wait, withLaptop } from './wait.ts'

/** Returns the time from a click on a format in the open export dialog until the download starts. */
async function timeDownload(page: Page, format: (dialog: Locator) => Locator): Promise<number> {
  const button = format(page.getByRole('dialog'))
  await button.hover()
  const start_ms = performance.now()
  await Promise.all([page.waitForEvent('download'), button.click()])
  return performance.now() - start_ms
}

const exportLecture = (number: number, name: string, format: (dialog: Locator) => Locator, target?: number): Wait => ({
  name: `Export Lecture ${number} as ${name}`,
  target,
  rounds: 1,
  measure: (build) =>
    withLaptop(build, async (page) => {
      await page.goto(`${build.site}#/lecture-${number}`)
      await exporting.openButton(page).click()
      return timeDownload(page, format)
    }),
})

const exportDeck = (pages: number, name: string, format: (dialog: Locator) => Locator): Wait => ({
  name: `Export a deck of ${pages} pages as ${name}`,
  isNew: true,
  rounds: 1,
  measure: (build) =>
    withLaptop(build, async (page) => {
      const buffer = await createDeck(Array.from({ length: pages }, (_, i) => CHORD_SLIDES[i % CHORD_SLIDES.length]))
      await page.goto(`${build.site}#/teach`)
      await page.locator('main[data-ready="true"]').waitFor()
      await page.locator('input[type=file]').setInputFiles({ name: 'slides.pdf', mimeType: 'application/pdf', buffer })
      await editor.exportSlides(page).click()
      return timeDownload(page, format)
    }),
})

export const EXPORT_WAITS: readonly Wait[] = [
  exportLecture(1, 'PDF', exporting.pdfSlides, 0.3),
  exportLecture(1, 'PowerPoint', exporting.slides, 0.3),
  exportLecture(2, 'a handout', exporting.pdfHandout),
  exportLecture(2, 'HTML', exporting.htmlFile),
  exportDeck(100, 'PDF', exporting.pdfSlides),
  exportDeck(100, 'PowerPoint', exporting.slides),
]
