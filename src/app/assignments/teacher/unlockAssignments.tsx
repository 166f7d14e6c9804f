import { isStorageBlocked } from '../../../store/drafts/browserStorage.ts'
import { findLockOfValue } from '../../../store/drafts/EncryptedStorage.ts'
import type { Lock } from '../../../store/drafts/passwordLock.ts'
import { encryptedStorage } from '../../../store/drafts/privateStorage.ts'
import { askInDialog } from '../../../ui/dialog/askInDialog.tsx'
import { lectureDraftStore, listLectureDrafts } from '../../lecture/editor/draftList.ts'
import { listStoredResults } from '../results/StoredValue.ts'
import { convertPrivateWork, listUnprotectedKeys } from './convertPrivateWork.ts'
import { PasswordDialog, type PasswordPurpose } from './PasswordDialog.tsx'

const findMissingLockOfDraft = (id: string): Lock | undefined =>
  encryptedStorage.findMissingLock(lectureDraftStore.keyOf(id))

/** New work gets the password that the teacher already has. */
async function findExistingLock(): Promise<Lock | undefined> {
  const ofDraft = listLectureDrafts().flatMap(({ id }) => findMissingLockOfDraft(id) ?? [])[0]
  return ofDraft ?? (await listStoredResults()).flatMap(([, text]) => findLockOfValue(text) ?? [])[0]
}

async function askForPassword(wanted: Lock | undefined, purpose: PasswordPurpose): Promise<boolean> {
  const needed = wanted !== undefined && !encryptedStorage.isOpen(wanted) ? wanted : undefined
  // Without a storage, the work stays in this page's memory.
  if (needed === undefined && (!encryptedStorage.needsPassword || isStorageBlocked())) return true
  const lock = needed ?? (await findExistingLock())
  const isUnlocked = await askInDialog<boolean>((answer) => (
    <PasswordDialog
      storage={encryptedStorage}
      lock={lock}
      purpose={purpose}
      hasUnprotectedWork={listUnprotectedKeys().length > 0}
      onClose={answer}
    />
  ))
  if (isUnlocked) await convertPrivateWork()
  return isUnlocked
}

let pendingRequest: Promise<boolean> | undefined

/** Several parts of a page may ask at once, and they share one dialog. */
async function requestPassword(findLock: () => Lock | undefined, purpose: () => PasswordPurpose): Promise<boolean> {
  while (pendingRequest) if (!(await pendingRequest)) return false
  pendingRequest = askForPassword(findLock(), purpose()).finally(() => {
    pendingRequest = undefined
  })
  return pendingRequest
}

/**
 * Makes sure that this page can store private work, and read the given draft or grading results. With a shared storage,
 * it asks for the password once after each load. Resolves to false if the teacher cancels.
 */
export function unlockAssignments(draftId?: string, lockOfResults?: Lock): Promise<boolean> {
  const findLockOfDraft = () => (draftId === undefined ? undefined : findMissingLockOfDraft(draftId))
  return requestPassword(
    () => findLockOfDraft() ?? lockOfResults,
    () => (findLockOfDraft() === undefined ? 'store' : 'open'),
  )
}

/** Resolves to false if the teacher goes on without the password. `canPresent` says whether the students' copy is at hand. */
export const unlockToPresent = (lock: Lock, canPresent = true): Promise<boolean> =>
  requestPassword(
    () => lock,
    () => (canPresent ? 'present' : 'open'),
  )

/** Resolves to false if the teacher cancels. */
export async function protectPrivateWork(draftId?: string): Promise<boolean> {
  const isUnlocked = await unlockAssignments(draftId)
  if (isUnlocked) await convertPrivateWork()
  return isUnlocked
}
