import { sha256 } from '@noble/hashes/sha2.js'
import { bytesToHex } from '@noble/hashes/utils.js'
import { createStore, del, delMany, entries, get, keys, set } from 'idb-keyval'
import type { Lock } from '../../store/drafts/passwordLock.ts'
import { encryptedStorage } from '../../store/drafts/privateStorage.ts'
import { decryptPdf, encryptPdf } from './encryptedPdf.ts'
import { storedPdfFacts } from './pdfFacts.ts'
import { loadPdfOfOpener } from './pdfsOfOpener.ts'

/** A PDF is too large for `localStorage`, so drafts and tabs keep only its name, and the bytes are in IndexedDB. */
const files = createStore('clusterscope.pdfs', 'files')
const timesOfLastUse = createStore('clusterscope.pdfUses', 'times')

/** Two drafts with different passwords can have the same PDF, so the key of an encrypted PDF includes its lock. */
const formatKey = (file: string, lock: Lock | undefined): string => (lock === undefined ? file : `${file} ${lock}`)

/** A PDF without a draft stays this long, because an open tab or its undo history may still need it. */
const KEEP_UNUSED_ms = 7 * 24 * 3_600_000

const inMemory = new Map<string, Uint8Array>()

/** The name follows from the content, so an untrusted file can never replace the PDF of another lecture. */
export const namePdf = (bytes: Uint8Array): string => `slides-${bytesToHex(sha256(bytes)).slice(0, 32)}.pdf`

/** Keeps a PDF until the page is closed. */
export const rememberPdf = (file: string, bytes: Uint8Array): void => void inMemory.set(file, bytes)

/** `refused` means that the storage is full or blocked, and `missing` that this page does not have the PDF either. */
export type PdfStorageResult = 'stored' | 'refused' | 'missing'

/** Stores a PDF unless it is stored already. With a lock, it encrypts the PDF, and deletes its plain copy. */
export async function storePdf(file: string, lock?: Lock): Promise<PdfStorageResult> {
  try {
    const storedKeys = await keys(files)
    if (!storedKeys.includes(formatKey(file, lock))) {
      const bytes = await findPdfBytes(file)
      if (bytes === undefined) return 'missing'
      await set(file, Date.now(), timesOfLastUse)
      await set(formatKey(file, lock), lock === undefined ? bytes : await encryptPdf(bytes, file, lock), files)
    }
    if (lock !== undefined && storedKeys.includes(file)) await del(file, files)
    return 'stored'
  } catch {
    return 'refused'
  }
}

/** Encrypts the plain PDFs, except those for which `staysPlain` is true. */
export async function encryptStoredPdfs(lock: Lock, staysPlain: (file: string) => boolean): Promise<void> {
  for (const key of await keys<string>(files)) if (!key.includes(' ') && !staysPlain(key)) await storePdf(key, lock)
}

async function readStoredPdf(file: string): Promise<Uint8Array | undefined> {
  for (const lock of [undefined, ...encryptedStorage.listOpenLocks()]) {
    const stored = await get(formatKey(file, lock), files)
    if (stored === undefined) continue
    set(file, Date.now(), timesOfLastUse).catch(() => undefined)
    return lock === undefined ? stored : decryptPdf(stored, file, lock)
  }
  return undefined
}

async function findPdfBytes(file: string): Promise<Uint8Array | undefined> {
  const bytes =
    inMemory.get(file) ?? (await readStoredPdf(file).catch(() => undefined)) ?? (await loadPdfOfOpener(file))
  if (!(bytes instanceof Uint8Array)) return undefined
  inMemory.set(file, bytes)
  return bytes
}

/** Rejects with a message for the user if the browser does not have the PDF. */
export async function loadPdfBytes(file: string): Promise<Uint8Array> {
  const bytes = await findPdfBytes(file)
  if (bytes === undefined)
    throw new Error('The PDF is no longer stored in this browser. Open the lecture’s file again, or replace the PDF.')
  return bytes
}

export async function deleteUnusedPdfs(isNeeded: (file: string) => boolean): Promise<void> {
  for (const [file, usedAt] of await entries<string, number>(timesOfLastUse)) {
    if (isNeeded(file) || Date.now() - usedAt < KEEP_UNUSED_ms) continue
    const copies = (await keys<string>(files)).filter((key) => key.startsWith(file))
    await delMany(copies, files)
    await del(file, timesOfLastUse)
    storedPdfFacts.delete(file)
  }
}
