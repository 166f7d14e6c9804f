import type { TextStorage } from './browserStorage.ts'
import { EncryptedStorage } from './EncryptedStorage.ts'
import { isStorageShared } from './isStorageShared.ts'

export const encryptedStorage = new EncryptedStorage(() => localStorage, isStorageShared)

/** The storage for anything that students must not get. Await `unlockAssignments` before using it. */
export const privateStorage = (): TextStorage => encryptedStorage
