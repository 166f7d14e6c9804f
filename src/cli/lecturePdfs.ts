import type { LectureDocument } from '../engine/lecture/lecture.ts'
import { type LecturePdfs, listPdfFiles } from '../engine/lecture/lecturePdfs.ts'
import { PDF_LIMITS } from '../engine/lecture/lectureSchema.ts'
import type { ValidationError } from '../engine/scenario/createExpectedGotError.ts'
import { thrownErrorMessage } from '../engine/text/errorMessage.ts'
import { formatCount } from '../engine/text/plural.ts'
import { loadPdfDocument } from '../loading/loadPdfDocument.ts'
import { sumOverItems } from '../protocols/collections.ts'

async function importPdfJs(): Promise<typeof import('pdfjs-dist/legacy/build/pdf.mjs')> {
  // While it loads, pdf.js warns that Node.js has no canvas. This command draws nothing.
  const { warn } = console
  console.warn = () => {}
  try {
    // Without a browser, pdf.js runs the code of its worker in this thread.
    await import('pdfjs-dist/legacy/build/pdf.worker.mjs')
    return await import('pdfjs-dist/legacy/build/pdf.mjs')
  } finally {
    console.warn = warn
  }
}

/** Checks that the app can open each PDF of a lecture, and finds each page. It counts the pages as the app does. */
export async function findPdfErrors(lecture: LectureDocument, pdfs: LecturePdfs): Promise<ValidationError[]> {
  const files = listPdfFiles(lecture)
  if (sumOverItems(files, (file) => pdfs.get(file)?.length ?? 0) > PDF_LIMITS.bytes)
    return [{ path: '', text: `The PDFs of one lecture can have at most ${PDF_LIMITS.bytes / 1e6} MB together.` }]
  const errors: ValidationError[] = []
  for (const file of files) {
    const { getDocument, VerbosityLevel } = await importPdfJs()
    const task = getDocument({ data: pdfs.get(file), verbosity: VerbosityLevel.ERRORS })
    try {
      const document = await loadPdfDocument(task)
      for (const [i, { stops }] of lecture.sections.entries())
        for (const [j, { pdf }] of stops.entries()) {
          if (pdf?.file !== file) continue
          const text =
            pdf.page > document.numPages
              ? `${file} has ${formatCount(document.numPages, 'page')}, so it has no page ${pdf.page}`
              : await document.getPage(pdf.page).then(
                  () => undefined,
                  () => `page ${pdf.page} of ${file} is damaged`,
                )
          if (text) errors.push({ path: `sections[${i}].stops[${j}].pdf.page`, text })
        }
    } catch (error) {
      errors.push({ path: file, text: thrownErrorMessage(error) })
    } finally {
      await task.destroy()
    }
  }
  return errors
}
