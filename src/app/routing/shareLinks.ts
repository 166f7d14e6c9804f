import { escapeHtml } from '../../engine/text/escapeHtml.ts'
import { formatStepNumber } from '../../scene/stepNumber.ts'
import { NOTICE_UNTIL_PAGE_CHANGES, showErrorNotice, showInfoNotice } from '../../store/notices.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'
import { getRunOfMainSession } from '../../store/session/session.ts'
import { getCurrentLink, IS_OPENED_FROM_DISK } from './currentLink.ts'

/** Whether the single file contains speaker notes. Every link to the file gives access to all that it contains. */
export const HAS_NOTES_INSIDE_FILE =
  import.meta.env.IS_SINGLE_FILE && /"notes":/.test(document.getElementById('lecture')?.textContent ?? '')

/** Returns whether the link works only on this computer. */
export function isLocalOnlyLink(link: string): boolean {
  const { protocol, hostname } = new URL(link)
  return !protocol.startsWith('http') || /^(?:localhost|127\..*|\[::1\])$/.test(hostname)
}

/** Copies the link to the current step to the clipboard and shows a confirmation. */
export const copyLinkToCurrentStep = () => copyForCurrentStep('link', (link) => link)

/** Copies an iframe tag that embeds the current step to the clipboard and shows a confirmation. */
export const copyEmbedCode = ({ byKeySteps = false } = {}) =>
  copyForCurrentStep('embed code', (link, { scenario }) =>
    formatEmbedCode(link, scenario.title, byKeySteps ? 'embed&steps=key' : 'embed'),
  )

export const copyEmbedCodeOfLiveSystem = (name: string) =>
  copyToClipboardAndNotify(
    'embed code',
    formatEmbedCode(getCurrentLink() ?? location.href, name, 'embed', 1000, 600),
    'this live system with these settings',
  )

function formatEmbedCode(link: string, name: string, options: string, width = 800, height = 500): string {
  const url = link.replace(/(\?[^#]*)?#/, (_, query) => `${query ? `${query}&` : '?'}${options}#`)
  const [src, title] = [url, `Clusterscope: ${name}`].map(escapeHtml)
  return `<iframe src="${src}" title="${title}" width="${width}" height="${height}" style="border: 0"></iframe>`
}

async function copyForCurrentStep(
  itemName: string,
  formatText: (link: string, opened: LoadedRun) => string,
): Promise<void> {
  const opened = getRunOfMainSession()
  const link = getCurrentLink()
  if (opened === undefined) return
  if (link === undefined) {
    showErrorNotice('This scenario is too large for a link', [
      'Save the scenario as a file and share the file instead.',
    ])
    return
  }
  const { title } = opened.scenario
  await copyToClipboardAndNotify(
    itemName,
    formatText(link, opened),
    `${title ? `“${title}”` : 'this scenario'} at step ${formatStepNumber(opened.recording, opened.cursor)}`,
  )
}

/** Copies the link to a page that is not a run. The confirmation uses `description` to say what the link opens. */
export const copyPageLink = (description: string) =>
  copyToClipboardAndNotify('link', getCurrentLink() ?? location.href, description)

/** The options of a notice that offers a file instead of a link. The file belongs to this page, so the offer does too. */
export const offerDownload = (download: () => void) => ({
  ...NOTICE_UNTIL_PAGE_CHANGES,
  action: { label: 'Download the file', run: download },
})

/** Returns a function that downloads the single file, which opens on the view that is on screen now. */
export function prepareFileOfCurrentView(description: string): () => void {
  const title = document.title.replace(/ · Clusterscope$/, '')
  const startPath = new URL(getCurrentLink() ?? location.href).hash.slice(1) || '/'
  return () =>
    void import('../standalone/downloadSingleFile.ts').then(({ downloadSingleFile }) =>
      downloadSingleFile({ title, startPath }, description),
    )
}

/**
 * Copies a link or embed code to the clipboard. The confirmation uses `description` to say what the text opens. If the
 * link would point to the disk or to speaker notes, offers `downloadInstead`, which by default is a file that opens the current view.
 *
 * @param leftOut says which parts of a lecture the link does not have.
 */
export async function copyToClipboardAndNotify(
  itemName: string,
  text: string,
  description: string,
  downloadInstead?: () => void,
  leftOut: readonly string[] = [],
): Promise<void> {
  if (IS_OPENED_FROM_DISK || HAS_NOTES_INSIDE_FILE) {
    const [problem, cause] = IS_OPENED_FROM_DISK
      ? ['work only on this computer', 'Clusterscope runs from a file on your disk.']
      : ['show your speaker notes', 'This copy of Clusterscope contains the notes.']
    const lines = [`${cause} Instead, share a file that opens ${description}.`]
    const options = offerDownload(downloadInstead ?? prepareFileOfCurrentView(description))
    return void showInfoNotice(`The ${itemName} would ${problem}`, lines, options)
  }
  try {
    await navigator.clipboard.writeText(text)
    const limits = isLocalOnlyLink(location.href) ? ['The link works only on this computer.'] : []
    showInfoNotice(`Copied the ${itemName}`, [`It opens ${description}.`, ...leftOut, ...limits])
  } catch {
    showErrorNotice('The browser blocked access to the clipboard', [
      `Select the ${itemName} below and copy it:`,
      text,
      ...leftOut,
    ])
  }
}
