// A draft's text is stored at once, in `localStorage`. This module stores the rest, which takes longer: its PDFs, and
// for an encrypted draft, what its students get.
import { create } from 'zustand'
import type { LectureDocument, PdfPageReference } from '../../../engine/lecture/lecture.ts'
import { listPdfFiles } from '../../../engine/lecture/lecturePdfs.ts'
import { isStorageShared } from '../../../store/drafts/isStorageShared.ts'
import type { Lock } from '../../../store/drafts/passwordLock.ts'
import { isPrivateAfterInspection } from '../privateLectures.ts'
import { findLockOfDraft, isDraftPrivate, listPdfsOfDrafts, markDraftAsPrivate } from './draftPrivacy.ts'

/**
 * `refused` means that the storage is full or blocked, `missing` that the browser has lost a PDF, and `locked` that the
 * draft needs a password.
 */
export type DraftFilesStatus = 'saving' | 'refused' | 'missing' | 'locked'

/** By draft ID. A draft whose files are all stored has no status. */
export const useDraftFilesStatus = create<Readonly<Record<string, DraftFilesStatus | undefined>>>()(() => ({}))

/** Storing a large PDF again after every key would slow down the typing. */
const RETRY_AFTER_ms = 10_000

/** The latest version of each draft whose files are still to be stored. */
const waiting = new Map<string, LectureDocument>()
const timesOfRefusal = new Map<string, number>()
/** By draft ID, the lock and the PDFs that this tab has stored last. */
const storedPdfs = new Map<string, string>()
/** The drafts that have just become encrypted. Earlier versions of their PDFs may still be stored in plain form. */
const newlyEncrypted = new Set<string>()
let lastJob = Promise.resolve()
let jobCount = 0

const setStatus = (id: string, status: DraftFilesStatus | undefined): void => {
  if (useDraftFilesStatus.getState()[id] !== status) useDraftFilesStatus.setState({ [id]: status })
}

function warnBeforeUnload(event: Event): void {
  const statuses = Object.values(useDraftFilesStatus.getState())
  if (jobCount > 0 || statuses.includes('refused') || statuses.includes('locked')) event.preventDefault()
}

function enqueue(job: () => Promise<void>): void {
  addEventListener('beforeunload', warnBeforeUnload)
  jobCount++
  lastJob = lastJob.then(job).finally(() => jobCount--)
}

const describePdfs = (lecture: LectureDocument, lock: Lock | undefined): string =>
  listPdfFiles(lecture)
    .map((file) => `${file} ${lock}`)
    .join()

async function storePdfs(id: string, lecture: LectureDocument, lock?: Lock): Promise<DraftFilesStatus | undefined> {
  if (Date.now() - (timesOfRefusal.get(id) ?? 0) < RETRY_AFTER_ms && listPdfFiles(lecture).length > 0) return 'refused'
  const { encryptStoredPdfs, storePdf } = await import('../../pdf/pdfStorage.ts')
  const results = []
  for (const file of listPdfFiles(lecture)) results.push(await storePdf(file, lock))
  if (lock !== undefined && newlyEncrypted.delete(id)) {
    const ofPlainDrafts = listPdfsOfDrafts((draft) => findLockOfDraft(draft.id) === undefined)
    await encryptStoredPdfs(lock, (file) => ofPlainDrafts.includes(file))
  }
  if (results.includes('refused')) {
    timesOfRefusal.set(id, Date.now())
    return 'refused'
  }
  if (results.includes('missing')) return 'missing'
  storedPdfs.set(id, describePdfs(lecture, lock))
  return undefined
}

async function storePages(id: string, pages: readonly PdfPageReference[]): Promise<void> {
  setStatus(id, 'saving')
  const [{ drawStudentPage }, { storeStudentPage }] = await Promise.all([
    import('../../pdf/drawStudentPage.ts'),
    import('../storedStudentParts.ts'),
  ])
  for (const pdf of pages) {
    // A newer version of the draft may skip this page.
    if (waiting.has(id) || findLockOfDraft(id) === undefined) return
    // Students cannot get a damaged page either, and the editor's preview reports it.
    const page = await drawStudentPage(pdf).catch(() => undefined)
    if (page) await storeStudentPage(pdf, page)
  }
}

async function storeLatestVersion(id: string): Promise<void> {
  const lecture = waiting.get(id)
  if (lecture === undefined) return
  waiting.delete(id)
  let status: DraftFilesStatus | undefined
  try {
    const mayStayPlain = isStorageShared && findLockOfDraft(id) === undefined
    if (mayStayPlain && (await isPrivateAfterInspection(lecture))) markDraftAsPrivate(id)
    const lock = findLockOfDraft(id)
    status = lock === undefined && isDraftPrivate(id) ? 'locked' : await storePdfs(id, lecture, lock)
    if (lock !== undefined) {
      const pages = await (await import('../storedStudentParts.ts')).storeStudentParts(id, lecture)
      if (status === undefined && pages.length > 0) await storePages(id, pages)
    }
  } catch {
    status = 'refused'
  }
  if (!waiting.has(id)) setStatus(id, status)
}

/**
 * Call this after the draft's text is stored.
 *
 * @param wasPlain whether the stored text was not encrypted before.
 */
export function storeDraftFiles(id: string, lecture: LectureDocument, wasPlain = false): void {
  const lock = findLockOfDraft(id)
  // An assignment has no PDFs, and is never presented without its answers.
  if (lecture.assignment) return
  const hasNewPdfs = describePdfs(lecture, lock) !== (storedPdfs.get(id) ?? '')
  const status = useDraftFilesStatus.getState()[id]
  if (lock === undefined && !hasNewPdfs && status === undefined) return
  if (lock !== undefined && wasPlain) newlyEncrypted.add(id)
  if (hasNewPdfs) setStatus(id, status ?? 'saving')
  waiting.set(id, lecture)
  enqueue(() => storeLatestVersion(id))
}

/** Call this before the draft's text is deleted. Its PDFs stay for a week, as `deleteUnusedPdfs` explains. */
export function deleteDraftFiles(id: string): void {
  waiting.delete(id)
  timesOfRefusal.clear()
  if (findLockOfDraft(id) === undefined && useDraftFilesStatus.getState()[id] === undefined) return
  enqueue(async () => {
    setStatus(id, undefined)
    await import('../storedStudentParts.ts').then(({ deleteStudentParts }) => deleteStudentParts(id)).catch(() => {})
  })
}
