import { LECTURE_LIMITS } from '../../engine/lecture/lectureSchema.ts'
import { thrownErrorMessage } from '../../engine/text/errorMessage.ts'
import { formatWithSeparators } from '../../engine/text/plural.ts'
import { showErrorNotice, showInfoNotice } from '../../store/notices.ts'
import { type PageProgress, withProgressNotice } from '../../store/withProgressNotice.ts'
import { downloadFile } from '../../ui/dom/download.ts'
import type { PackedLecture } from '../lecture/lectureFiles.ts'
import { formatFileName } from '../routing/downloadScenario.ts'
import { toScriptSafeJson } from './scriptSafeJson.ts'
import { loadSingleFileHtml, withContent, withoutPart } from './singleFileHtml.ts'

/** Everybody who gets the file can read all of its lecture. */
interface SingleFileContent extends Partial<PackedLecture> {
  readonly title: string
  /** The URL path at which the file opens. By default, it opens at the lecture's overview. */
  readonly startPath?: string | undefined
}

/** Returns the whole app as one HTML file that opens on the content. */
export async function createSingleFile({ title, lecture, pdfs, startPath }: SingleFileContent): Promise<string> {
  if (lecture !== undefined && toScriptSafeJson(lecture).length > LECTURE_LIMITS.characters)
    throw new Error(`the lecture has more than ${formatWithSeparators(LECTURE_LIMITS.characters)} characters.`)
  const app = await loadSingleFileHtml()
  const html = lecture === undefined ? app : withContent(withoutPart(app, 'assignments'), 'lecture', title, lecture)
  const started = startPath === undefined ? html : withContent(html, 'start-path', title, startPath)
  return pdfs === undefined ? started : withContent(started, 'pdfs', title, pdfs)
}

interface DownloadOptions {
  /** Says which parts of the lecture the file does not have. */
  readonly leftOut?: readonly string[]
  /** Packs the content's lecture, which can take a while. */
  loadLecture?(progress: PageProgress): Promise<PackedLecture>
}

/** Downloads the single file. The confirmation uses `description` to say what the file opens. */
export async function downloadSingleFile(
  content: SingleFileContent,
  description: string,
  { leftOut = [], loadLecture }: DownloadOptions = {},
): Promise<void> {
  const name = formatFileName(content.title, 'html')
  try {
    const html = await withProgressNotice(`Preparing ${name}…`, async (progress) =>
      createSingleFile({ ...content, ...(await loadLecture?.(progress)) }),
    )
    if (html === undefined) return
    downloadFile(name, 'text/html', html)
    const lines = [`It opens ${description}.`, ...leftOut, 'It works offline, but cannot run Python.']
    showInfoNotice(`Exported ${name}`, lines)
  } catch (error) {
    showErrorNotice(`Could not export ${name}`, [`The export failed: ${thrownErrorMessage(error)}`])
  }
}
