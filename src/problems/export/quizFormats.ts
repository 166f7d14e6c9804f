import { formatMoodleXml } from './moodleXml.ts'
import { createQtiPackage } from './qtiPackage.ts'
import type { ProblemVariants } from './variants.ts'
import { formatWorksheetHtml } from './worksheet.ts'

/** The export formats, as the command line's `problem --format` option names them. */
export type QuizFormatName = 'moodle' | 'qti' | 'html'

interface QuizFormat {
  readonly extension: string
  readonly mediaType: string
  /** Returns the content of the exported file. The same problems always give the same bytes. */
  readonly write: (groups: readonly ProblemVariants[]) => string | Uint8Array<ArrayBuffer>
}

export const QUIZ_FORMATS: Readonly<Record<QuizFormatName, QuizFormat>> = {
  moodle: { extension: 'xml', mediaType: 'application/xml', write: formatMoodleXml },
  qti: { extension: 'zip', mediaType: 'application/zip', write: createQtiPackage },
  html: { extension: 'html', mediaType: 'text/html', write: formatWorksheetHtml },
}
