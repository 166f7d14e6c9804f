import type { TextStorage } from './browserStorage.ts'
import { EncryptedStorage } from './EncryptedStorage.ts'

/** Chromium gives all HTML files on the disk the same storage. Only the site has a storage of its own. */
export const encryptedStorage = import.meta.env.IS_SINGLE_FILE ? new EncryptedStorage(() => localStorage) : undefined

/** The storage for answer keys. Await `unlockAssignments` before using it. */
export const privateStorage = (): TextStorage => encryptedStorage ?? localStorage
