import type { LectureDocument } from '../../../engine/lecture/lecture.ts'
import { listPdfFiles } from '../../../engine/lecture/lecturePdfs.ts'
import type { DraftContents, DraftListEntry } from '../../../loading/stored/readDraftList.ts'
import { isStorageShared } from '../../../store/drafts/isStorageShared.ts'
import type { Lock } from '../../../store/drafts/passwordLock.ts'
import { encryptedStorage } from '../../../store/drafts/privateStorage.ts'
import { isPrivateLecture } from '../privateLectures.ts'
import { lectureDraftListStore, lectureDraftStore, listLectureDrafts } from './draftList.ts'

export const describeContents = (lecture: LectureDocument): DraftContents => ({
  lectureId: lecture.id,
  isPrivate: isPrivateLecture(lecture),
  pdfs: listPdfFiles(lecture),
})

/** By draft ID. Reading a draft is slow, and its entry has the contents as soon as the draft changes. */
const contentsOfOlderDrafts = new Map<string, DraftContents>()

/** Returns undefined if the list of drafts lacks the contents, and the draft is damaged or needs a password. */
export function findContents({ id, contents }: DraftListEntry): DraftContents | undefined {
  try {
    // A stored file has every field that the description needs.
    const found =
      contents ?? contentsOfOlderDrafts.get(id) ?? describeContents(lectureDraftStore.read(id)?.file as LectureDocument)
    if (contents === undefined) contentsOfOlderDrafts.set(id, found)
    return found
  } catch {
    return undefined
  }
}

/** Returns undefined for a draft that is not encrypted. */
export const findLockOfDraft = (id: string): Lock | undefined => encryptedStorage.findLock(lectureDraftStore.keyOf(id))

export const isDraftLocked = (id: string): boolean =>
  encryptedStorage.findMissingLock(lectureDraftStore.keyOf(id)) !== undefined

export const listPdfsOfDrafts = (isWanted: (draft: DraftListEntry) => boolean = () => true): string[] =>
  listLectureDrafts().flatMap((draft) => (isWanted(draft) && findContents(draft)?.pdfs) || [])

/** A PDF that one draft keeps private must not be stored in plain form for another draft or tab. */
export const hasPrivatePdf = (pdfs: readonly string[]): boolean =>
  pdfs.length > 0 && listPdfsOfDrafts(({ id }) => findLockOfDraft(id) !== undefined).some((file) => pdfs.includes(file))

/** An unchanged copy of a prepared lecture is public. An encrypted draft stays encrypted, and so do its PDFs. */
export function needsEncryption(draft: DraftListEntry): boolean {
  if (findLockOfDraft(draft.id) !== undefined) return true
  if (!isStorageShared) return false
  if (draft.assignmentId !== undefined) return true
  const contents = draft.isEdited ? findContents(draft) : undefined
  return contents !== undefined && (contents.isPrivate || hasPrivatePdf(contents.pdfs))
}

export const isDraftPrivate = (id: string): boolean =>
  listLectureDrafts().some((draft) => draft.id === id && needsEncryption(draft))

/** Records that an inspection of the draft's PDFs has found private parts. `convertPrivateWork` then encrypts it. */
export function markDraftAsPrivate(id: string): void {
  const drafts = listLectureDrafts().map((draft) => {
    const contents = draft.id === id ? findContents(draft) : undefined
    return contents ? { ...draft, contents: { ...contents, isPrivate: true } } : draft
  })
  lectureDraftListStore.write('', drafts, false)
}
