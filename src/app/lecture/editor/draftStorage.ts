import { lectureToJsonValue } from '../../../engine/lecture/lecture.ts'
import { findById, idsOfItems } from '../../../engine/text/collections.ts'
import { fieldsOf } from '../../../engine/text/fields.ts'
import { type StorageRefusalNotice, writeToStorage } from '../../../store/drafts/browserStorage.ts'
import { lectureDraftListStore, lectureDraftStore, listLectureDrafts } from './draftList.ts'
import { draftToLecture, type LectureDraft, listOriginalHeadlines } from './model/lectureDraft.ts'
import { truncateOverlongFields } from './model/longTexts.ts'

/** Each tab remembers its own draft, so that two tabs can edit two lectures. */
const OPEN_DRAFT_KEY = 'clusterscope.openDraft'

const REFUSAL_NOTICE: StorageRefusalNotice = {
  kind: 'error',
  title: 'Could not save the draft in this browser',
  lines: ['The browser’s storage is full or blocked. Choose “Save file” to keep your changes, or delete old drafts.'],
}

const otherEntries = (id: string) => listLectureDrafts().filter((entry) => entry.id !== id)

/** Stores a draft in the browser. Returns false if the storage is full or blocked. */
export function storeDraft(id: string, draft: LectureDraft, isEdited: boolean): boolean {
  const stored = findById(listLectureDrafts(), id)
  const entry = {
    id,
    title: draft.title,
    originalTitle: stored?.originalTitle ?? stored?.title ?? draft.title,
    isEdited,
    ...(draft.assignment && { isAssignment: true }),
  }
  const { lecture, longTexts } = truncateOverlongFields(draftToLecture(draft))
  const content = { file: lectureToJsonValue(lecture), originalClaims: listOriginalHeadlines(draft), longTexts }
  const isStored = lectureDraftStore.write(id, content, isEdited, REFUSAL_NOTICE)
  lectureDraftListStore.write('', [entry, ...otherEntries(id)], false)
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

export function deleteStoredDraft(id: string): void {
  lectureDraftStore.delete(id)
  lectureDraftListStore.write('', otherEntries(id), false)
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
