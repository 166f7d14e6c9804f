import type { Locator, Page } from '@playwright/test'
import { exporting } from '../../e2e/locators/exporting.ts'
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

export const EXPORT_WAITS: readonly Wait[] = [
  exportLecture(1, 'PDF', exporting.pdfSlides, 0.3),
  exportLecture(1, 'PowerPoint', exporting.slides, 0.3),
  exportLecture(2, 'a handout', exporting.pdfHandout),
  exportLecture(2, 'HTML', exporting.htmlFile),
]
