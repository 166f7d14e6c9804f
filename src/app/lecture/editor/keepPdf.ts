import { isStorageShared } from '../../../store/drafts/isStorageShared.ts'
import { deleteUnusedPdfs, storePdf } from '../../pdf/pdfStorage.ts'
import { listLectureDrafts } from './draftList.ts'
import { findContents, isDraftLocked, listPdfsOfDrafts } from './draftPrivacy.ts'

/**
 * Stores a PDF, after deleting the old PDFs that no draft uses. Resolves to false if the browser refuses the PDF. In a
 * shared storage, the draft or the tab stores it later, because only its lecture tells whether the PDF is private.
 */
export async function keepPdf(file: string): Promise<boolean> {
  const used = listPdfsOfDrafts()
  const isAnyUnknown = listLectureDrafts().some(
    (draft) => draft.assignmentId === undefined && isDraftLocked(draft.id) && findContents(draft) === undefined,
  )
  await deleteUnusedPdfs((stored) => isAnyUnknown || used.includes(stored)).catch(() => undefined)
  return isStorageShared || (await storePdf(file)) === 'stored'
}
