import { readFileSync } from 'node:fs'
import type { Locator, Page } from '@playwright/test'

/** Clicks a button in the export dialog, and returns the name and content of the downloaded file. */
export async function downloadExport(page: Page, button: (dialog: Locator) => Locator) {
  const download = page.waitForEvent('download')
  await button(page.getByRole('dialog')).click()
  const file = await download
  return { name: file.suggestedFilename(), content: readFileSync(await file.path()) }
}
