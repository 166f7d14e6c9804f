import { deleteUnusedPdfs, storePdf } from '../../pdf/pdfStorage.ts'
import { listLectureDrafts } from './draftList.ts'
import { readStoredDraft } from './draftStorage.ts'

/** Stores a PDF, after deleting the old PDFs that no draft uses. Resolves to false if the browser refuses the PDF. */
export async function keepPdf(file: string): Promise<boolean> {
  const drafts = listLectureDrafts().map(({ id }) => readStoredDraft(id)?.fileText)
  await deleteUnusedPdfs((stored) => drafts.some((text) => text?.includes(stored))).catch(() => undefined)
  return storePdf(file)
}
