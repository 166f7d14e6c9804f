// Finds the private work that is stored in plain form or under a cheap lock, and encrypts it once a password is known.
import { writeToStorage } from '../../../store/drafts/browserStorage.ts'
import { listStorageKeys } from '../../../store/drafts/DraftStore.ts'
import { encryptedStorage, privateStorage } from '../../../store/drafts/privateStorage.ts'
import { announceDraftChange, lectureDraftStore, listLectureDrafts } from '../../lecture/editor/draftList.ts'
import { findContents, isDraftLocked, needsEncryption } from '../../lecture/editor/draftPrivacy.ts'
import {
  listKeysOfWork,
  readStoredDraft,
  storeDraftList,
  storeRestOfDraft,
  storeUnsavedDrafts,
} from '../../lecture/editor/draftStorage.ts'
import { convertStoredResults } from '../results/StoredValue.ts'

const isPlain = (key: string): boolean =>
  localStorage.getItem(key) !== null && encryptedStorage.findLock(key) === undefined

/** Lists the private drafts and the teacher's trial answers that are stored as plain text in a shared storage. */
export function listUnprotectedKeys(): string[] {
  try {
    return listLectureDrafts()
      .filter(({ id }) => !lectureDraftStore.isUnsaved(id))
      .filter(needsEncryption)
      .flatMap(({ id, assignmentId }) => [
        lectureDraftStore.keyOf(id),
        ...(assignmentId === undefined ? [] : listKeysOfWork(assignmentId)),
      ])
      .filter(isPlain)
  } catch {
    // A blocked storage holds nothing.
    return []
  }
}

/** One write replaces the old value, which therefore stays if the browser refuses the write. */
function writeAgain(key: string): void {
  try {
    const text = encryptedStorage.getItem(key)
    if (text !== null) writeToStorage(privateStorage, key, text)
  } catch {
    // The value is damaged, which its editor reports.
  }
}

async function convertRestOfDraft(id: string): Promise<void> {
  const { parseLectureFileText } = await import('../../lecture/loadLecture.ts')
  const read = await parseLectureFileText(readStoredDraft(id)?.fileText ?? '')
  if (read.ok) storeRestOfDraft(id, read.lecture, true)
}

export async function convertPrivateWork(): Promise<void> {
  // An older list lacks the IDs and the contents, which only an open draft could supply afterward.
  storeDraftList(listLectureDrafts().map((draft) => ({ ...draft, contents: findContents(draft) })))
  storeUnsavedDrafts()
  const unprotected = listUnprotectedKeys()
  const outdated = listStorageKeys(() => localStorage).filter((key) =>
    encryptedStorage.isOutdated(encryptedStorage.findLock(key)),
  )
  for (const key of [...unprotected, ...outdated]) writeAgain(key)
  await convertStoredResults()
  announceDraftChange()
  for (const { id } of listLectureDrafts())
    if (unprotected.includes(lectureDraftStore.keyOf(id)) && !isDraftLocked(id))
      // Without a connection, the editor converts the rest when it opens the draft.
      await convertRestOfDraft(id).catch(() => undefined)
}
