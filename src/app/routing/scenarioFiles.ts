import { serializeScenario } from '../../engine/scenario/parse.ts'
import { NOTICE_UNTIL_PAGE_CHANGES, showErrorNotice } from '../../store/notices.ts'
import { getRunOfMainSession } from '../../store/session/session.ts'
import { downloadFile } from '../../ui/dom/download.ts'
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

/** Downloads the scenario of the current branch, including the user's actions. Opening the file reproduces the run. */
export function downloadScenario(): void {
  const opened = getRunOfMainSession()
  if (opened === undefined) return
  const { scenario } = opened.tree.branch(opened.branch)
  downloadFile(formatFileName(scenario.title), 'application/json', serializeScenario(scenario))
}

/** Turns a title into a file name. For example, "Join: 50 through 15" becomes `join-50-through-15.json`. */
export function formatFileName(title: string, extension = 'json'): string {
  const words = title.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? []
  const slug = Array.from(words.join('-')).slice(0, 60).join('').replace(/-$/, '')
  return `${slug === '' ? 'scenario' : slug}.${extension}`
}
