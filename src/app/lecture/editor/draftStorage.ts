import { toLectureFile } from '../../../engine/lecture/lecture.ts'
import { DRAFT_LIST_KEY, listLectureDrafts, readStoredDraftList, unstoredDrafts } from './draftList.ts'
import { draftToLecture, type LectureDraft, listOriginalClaims } from './model/lectureDraft.ts'

/** Each tab remembers its own draft, so that two tabs can edit two lectures. */
const OPEN_DRAFT_KEY = 'clusterscope.openDraft'

export const storageKeyOfDraft = (id: string): string => `clusterscope.draft.${id}`

const otherEntries = (id: string) => readStoredDraftList().filter((entry) => entry.id !== id)

const warnBeforeUnload = (event: Event) => {
  if ([...unstoredDrafts.values()].some(({ isEdited }) => isEdited)) event.preventDefault()
}

/** Stores a draft in the browser. Returns false if the storage is full or blocked. */
export function storeDraft(id: string, draft: LectureDraft, isEdited: boolean): boolean {
  const stored = listLectureDrafts().find((other) => other.id === id)
  const entry = {
    id,
    title: draft.title,
    originalTitle: stored?.originalTitle ?? stored?.title ?? draft.title,
    isEdited,
  }
  const text = JSON.stringify({ file: toLectureFile(draftToLecture(draft)), originalClaims: listOriginalClaims(draft) })
  try {
    localStorage.setItem(storageKeyOfDraft(id), text)
    localStorage.setItem(DRAFT_LIST_KEY, JSON.stringify([entry, ...otherEntries(id)]))
    unstoredDrafts.delete(id)
    return true
  } catch {
    unstoredDrafts.set(id, { ...entry, text })
    globalThis.addEventListener?.('beforeunload', warnBeforeUnload)
    return false
  }
}

/** Returns the text of a draft's lecture file, which is not validated yet. Returns undefined if there is none. */
export function readStoredDraft(id: string): { fileText: string; originalClaims: string[] } | undefined {
  try {
    const text = unstoredDrafts.get(id)?.text ?? localStorage.getItem(storageKeyOfDraft(id))
    const { file, originalClaims } = JSON.parse(text ?? '') as { file: unknown; originalClaims: unknown[] }
    return { fileText: JSON.stringify(file ?? null), originalClaims: originalClaims.map(String) }
  } catch {
    return undefined
  }
}

export function deleteStoredDraft(id: string): void {
  unstoredDrafts.delete(id)
  try {
    localStorage.removeItem(storageKeyOfDraft(id))
    localStorage.setItem(DRAFT_LIST_KEY, JSON.stringify(otherEntries(id)))
  } catch {
    // The storage is blocked, so the draft was never stored.
  }
}

export function rememberOpenDraft(id: string): void {
  try {
    sessionStorage.setItem(OPEN_DRAFT_KEY, id)
  } catch {
    // A reload then opens the most recently changed draft.
  }
}

/** Returns the id of the draft that this tab had open, or else of the most recently changed draft. */
export function findLastOpenDraft(): string | undefined {
  const ids = listLectureDrafts().map(({ id }) => id)
  try {
    return ids.find((id) => id === sessionStorage.getItem(OPEN_DRAFT_KEY)) ?? ids[0]
  } catch {
    return ids[0]
  }
}
