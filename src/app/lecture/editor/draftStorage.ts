import { lectureToJsonValue } from '../../../engine/lecture/lecture.ts'
import { findById, idsOfItems } from '../../../engine/text/collections.ts'
import { fieldsOf } from '../../../engine/text/fields.ts'
import type { DraftListEntry } from '../../../loading/stored/readDraftList.ts'
import { type StorageRefusalNotice, writeToStorage } from '../../../store/drafts/browserStorage.ts'
import { listStorageKeys } from '../../../store/drafts/DraftStore.ts'
import { encryptedStorage } from '../../../store/drafts/privateStorage.ts'
import {
  announceDraftChange,
  lectureDraftListStore,
  lectureDraftStore,
  listLectureDrafts,
  plainDraftStore,
} from './draftList.ts'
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

/** Stores a draft in the browser. Returns false if the storage is full or blocked. */
export function storeDraft(id: string, draft: LectureDraft, isEdited: boolean): boolean {
  const stored = findById(listLectureDrafts(), id)
  const entry = {
    id,
    title: draft.title,
    originalTitle: stored?.originalTitle ?? stored?.title ?? draft.title,
    isEdited,
    ...(draft.assignment && { assignmentId: draft.id }),
  }
  const { lecture, longTexts } = draftToTruncatedLecture(draft)
  const content = { file: lectureToJsonValue(lecture), originalClaims: listOriginalHeadlines(draft), longTexts }
  const isStored = (draft.assignment ? lectureDraftStore : plainDraftStore).write(id, content, isEdited, REFUSAL_NOTICE)
  storeDraftList([entry, ...otherEntries(id)])
  return isStored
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
  lectureDraftStore.delete(id)
  // Trial answers under a forgotten password could never be read or replaced.
  if (assignmentId !== undefined)
    for (const key of listKeysOfWork(assignmentId))
      if (encryptedStorage?.findMissingLock(key)) localStorage.removeItem(key)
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
