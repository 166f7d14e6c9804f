import { type LectureDocument, lectureToJsonValue } from '../../../engine/lecture/lecture.ts'
import { findById, idsOfItems } from '../../../engine/text/collections.ts'
import { fieldsOf } from '../../../engine/text/fields.ts'
import type { DraftListEntry } from '../../../loading/stored/readDraftList.ts'
import { isStorageBlocked, type StorageRefusalNotice, writeToStorage } from '../../../store/drafts/browserStorage.ts'
import { listStorageKeys } from '../../../store/drafts/DraftStore.ts'
import { encryptedStorage } from '../../../store/drafts/privateStorage.ts'
import { protectInk } from '../../ink/inkStorage.ts'
import { type DraftFilesStatus, deleteDraftFiles, storeDraftFiles, useDraftFilesStatus } from './draftFiles.ts'
import {
  announceDraftChange,
  lectureDraftListStore,
  lectureDraftStore,
  listLectureDrafts,
  plainDraftStore,
} from './draftList.ts'
import { describeContents, findLockOfDraft, isDraftLocked, needsEncryption } from './draftPrivacy.ts'
import { type LectureDraft, listOriginalHeadlines } from './model/lectureDraft.ts'
import { draftToTruncatedLecture } from './model/longTexts.ts'

/** Each tab remembers its own draft, so that two tabs can edit two lectures. */
const OPEN_DRAFT_KEY = 'clusterscope.openDraft'

const REFUSAL_NOTICE: StorageRefusalNotice = {
  kind: 'error',
  title: 'Could not save the draft in this browser',
  lines: ['The browser’s storage is full or blocked. Choose “Save file” to keep your changes, or delete old drafts.'],
}

const otherEntries = (id: string) => listLectureDrafts().filter((entry) => entry.id !== id)

export function storeDraftList(entries: DraftListEntry[]): void {
  lectureDraftListStore.write('', entries, false)
  announceDraftChange()
}

/** The drafts that are only in this page's memory until the teacher enters the password. */
const draftsWithoutPassword = new Map<string, { readonly draft: LectureDraft; readonly isEdited: boolean }>()

/** Stores a draft in the browser. `findSaveStatus` tells whether that has worked. */
export function storeDraft(id: string, draft: LectureDraft, isEdited: boolean): void {
  const stored = findById(listLectureDrafts(), id)
  const { lecture, longTexts } = draftToTruncatedLecture(draft)
  const entry = {
    id,
    title: draft.title,
    originalTitle: stored?.originalTitle ?? stored?.title ?? draft.title,
    isEdited,
    ...(draft.assignment && { assignmentId: draft.id }),
    contents: describeContents(lecture),
  }
  const wasPlain = findLockOfDraft(id) === undefined
  const isEncrypted = needsEncryption(entry)
  const lacksPassword =
    isEncrypted && (wasPlain ? encryptedStorage.needsPassword && !isStorageBlocked() : isDraftLocked(id))
  const content = { file: lectureToJsonValue(lecture), originalClaims: listOriginalHeadlines(draft), longTexts }
  const store = isEncrypted ? lectureDraftStore : plainDraftStore
  const isStored = store.write(id, content, isEdited, lacksPassword ? 'alreadyShown' : REFUSAL_NOTICE)
  if (lacksPassword) draftsWithoutPassword.set(id, { draft, isEdited })
  else draftsWithoutPassword.delete(id)
  // After a refusal, the storage still has the older version, which the entry must describe after a reload.
  storeDraftList([isStored || !stored ? entry : { ...stored, title: entry.title, isEdited }, ...otherEntries(id)])
  if (isStored) storeRestOfDraft(id, lecture, wasPlain)
}

/** Gives the PDFs and the ink of a stored draft the same protection as its text. */
export function storeRestOfDraft(id: string, lecture: LectureDocument, wasPlain = false): void {
  if (findLockOfDraft(id) !== undefined) protectInk(lecture)
  storeDraftFiles(id, lecture, wasPlain)
}

/** Call this after the teacher has entered a password. */
export function storeUnsavedDrafts(): void {
  for (const [id, { draft, isEdited }] of draftsWithoutPassword) storeDraft(id, draft, isEdited)
}

export type DraftSaveStatus = 'saved' | DraftFilesStatus

/** A draft is saved only if a reload brings back its text and all its PDFs. */
export function findSaveStatus(id: string): DraftSaveStatus {
  if (draftsWithoutPassword.has(id)) return 'locked'
  return lectureDraftStore.isUnsaved(id) ? 'refused' : (useDraftFilesStatus.getState()[id] ?? 'saved')
}

/** Returns the text of a draft's lecture file, which is not validated yet. Returns undefined if there is none. */
export function readStoredDraft(
  id: string,
): { fileText: string; originalClaims: string[]; longTexts: Record<string, unknown> } | undefined {
  const { file = null, originalClaims, longTexts } = lectureDraftStore.read(id) ?? {}
  if (!Array.isArray(originalClaims)) return undefined
  return { fileText: JSON.stringify(file), originalClaims: originalClaims.map(String), longTexts: fieldsOf(longTexts) }
}

/** Lists the storage keys of the answers to an assignment, for any student ID. */
export const listKeysOfWork = (assignmentId: string): string[] =>
  listStorageKeys(() => localStorage).filter((key) => key.startsWith(`clusterscope.assignmentWork.${assignmentId}/`))

export function deleteStoredDraft(id: string): void {
  const assignmentId = findById(listLectureDrafts(), id)?.assignmentId
  deleteDraftFiles(id)
  draftsWithoutPassword.delete(id)
  lectureDraftStore.delete(id)
  // Trial answers under a forgotten password could never be read or replaced.
  if (assignmentId !== undefined)
    for (const key of listKeysOfWork(assignmentId))
      if (encryptedStorage.findMissingLock(key)) localStorage.removeItem(key)
  storeDraftList(otherEntries(id))
}

export function rememberOpenDraft(id: string): void {
  writeToStorage(() => sessionStorage, OPEN_DRAFT_KEY, id)
}

/** Returns the id of the draft that this tab had open, or else of the most recently changed draft. */
export function findLastOpenDraft(): string | undefined {
  const ids = idsOfItems(listLectureDrafts())
  try {
    return ids.find((id) => id === sessionStorage.getItem(OPEN_DRAFT_KEY)) ?? ids[0]
  } catch {
    return ids[0]
  }
}
