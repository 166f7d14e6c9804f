import { isStorageBlocked, writeToStorage } from '../../../store/drafts/browserStorage.ts'
import type { Lock } from '../../../store/drafts/EncryptedStorage.ts'
import { encryptedStorage, privateStorage } from '../../../store/drafts/privateStorage.ts'
import { askInDialog } from '../../../ui/dialog/askInDialog.tsx'
import { announceDraftChange, lectureDraftStore, listLectureDrafts } from '../../lecture/editor/draftList.ts'
import { listKeysOfWork, storeDraftList } from '../../lecture/editor/draftStorage.ts'
import { PasswordDialog } from './PasswordDialog.tsx'

const listAssignmentDrafts = () => listLectureDrafts().filter(({ assignmentId }) => assignmentId !== undefined)

/** Lists the teacher's drafts and trial answers that the single file of version 1.0 has stored as plain text. */
export function listUnprotectedKeys(): string[] {
  return listAssignmentDrafts()
    .flatMap(({ id, assignmentId = '' }) => [lectureDraftStore.keyOf(id), ...listKeysOfWork(assignmentId)])
    .filter((key) => localStorage.getItem(key) !== null && !encryptedStorage?.isEncrypted(key))
}

function encryptUnprotectedValues(): void {
  // An older list lacks the assignments' IDs, which only an open draft could supply afterward.
  storeDraftList(listLectureDrafts())
  // One write replaces the plain value, which therefore stays if the browser refuses the write.
  for (const key of listUnprotectedKeys()) writeToStorage(privateStorage, key, localStorage.getItem(key) ?? '')
  announceDraftChange()
}

async function askForPassword(draftId: string | undefined, lockOfResults: Lock | undefined): Promise<boolean> {
  const storage = encryptedStorage
  // Without a storage, the drafts stay in this page's memory.
  if (storage === undefined || isStorageBlocked()) return true
  const findLock = (id: string) => storage.findMissingLock(lectureDraftStore.keyOf(id))
  const lockOfDraft = draftId === undefined ? undefined : findLock(draftId)
  const needed = lockOfDraft ?? (lockOfResults && !storage.isOpen(lockOfResults) ? lockOfResults : undefined)
  if (needed === undefined && storage.hasPassword) return true
  const lock = needed ?? listAssignmentDrafts().flatMap(({ id }) => findLock(id) ?? [])[0]
  const isUnlocked = await askInDialog<boolean>((answer) => (
    <PasswordDialog
      storage={storage}
      lock={lock}
      allowsNewPassword={lockOfDraft === undefined}
      isForOlderDrafts={listUnprotectedKeys().length > 0}
      onClose={answer}
    />
  ))
  if (isUnlocked) encryptUnprotectedValues()
  return isUnlocked
}

let pendingRequest: Promise<boolean> | undefined

/**
 * Makes sure that this page can store assignments, and read the given draft or grading results. The single file asks
 * for the password once after each load. Resolves to false if the teacher cancels.
 */
export async function unlockAssignments(draftId?: string, lockOfResults?: Lock): Promise<boolean> {
  if (!import.meta.env.IS_SINGLE_FILE) return true
  // Several parts of a page may ask at once, and they share one dialog.
  while (pendingRequest) if (!(await pendingRequest)) return false
  pendingRequest = askForPassword(draftId, lockOfResults).finally(() => {
    pendingRequest = undefined
  })
  return pendingRequest
}

export async function protectAssignments(): Promise<void> {
  if (await unlockAssignments()) encryptUnprotectedValues()
}
