import { NOTICE_UNTIL_PAGE_CHANGES, showErrorNotice } from '../../store/notices.ts'
import { startNavigation } from './pendingNavigation.ts'

let fileInput: HTMLInputElement | undefined

/** Registers the hidden input that `openFilePicker` clicks. */
export function registerFilePickerElement(input: HTMLInputElement | null): void {
  fileInput = input ?? undefined
}

/** Lets the user choose a scenario or text file, then opens it. */
export function openFilePicker(): void {
  fileInput?.click()
}

/**
 * Opens the first of the files. It can be a scenario file, a text for the lab that processes text, or a file that a lab
 * page can read. On any error, the current content stays on screen.
 */
export async function openFirstFile(files: readonly File[]): Promise<void> {
  const [file, ...others] = files
  if (file === undefined) return
  await startNavigation(async (isCurrent) => {
    const loaded = await import('./openFile.ts').catch(() => undefined)
    if (loaded !== undefined) return loaded.openFile(file, others, isCurrent)
    showErrorNotice(
      `Could not open ${file.name}`,
      ['Check your connection, then reload the page.'],
      NOTICE_UNTIL_PAGE_CHANGES,
    )
  })
}
