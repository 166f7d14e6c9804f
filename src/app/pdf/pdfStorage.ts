import { sha256 } from '@noble/hashes/sha2.js'
import { bytesToHex } from '@noble/hashes/utils.js'
import { createStore, del, entries, get, set } from 'idb-keyval'

/** A PDF is too large for `localStorage`, so drafts and tabs keep only its name, and the bytes are in IndexedDB. */
const files = createStore('clusterscope.pdfs', 'files')
const timesOfLastUse = createStore('clusterscope.pdfUses', 'times')

/** A PDF without a draft stays this long, because an open tab or its undo history may still need it. */
const KEEP_UNUSED_ms = 7 * 24 * 3_600_000

const inMemory = new Map<string, Uint8Array>()

/** The name follows from the content, so an untrusted file can never replace the PDF of another lecture. */
export const namePdf = (bytes: Uint8Array): string => `slides-${bytesToHex(sha256(bytes)).slice(0, 32)}.pdf`

/** Keeps a PDF until the page is closed. */
export const rememberPdf = (file: string, bytes: Uint8Array): void => void inMemory.set(file, bytes)

/** Resolves to false if the browser's storage is full or blocked. The PDF then stays only until the page is closed. */
export async function storePdf(file: string): Promise<boolean> {
  try {
    await set(file, Date.now(), timesOfLastUse)
    await set(file, await loadPdfBytes(file), files)
    return true
  } catch {
    return false
  }
}

async function readStoredPdf(file: string): Promise<unknown> {
  const bytes: unknown = await get(file, files)
  set(file, Date.now(), timesOfLastUse).catch(() => undefined)
  return bytes
}

/** Rejects with a message for the user if the browser does not have the PDF. */
export async function loadPdfBytes(file: string): Promise<Uint8Array> {
  const bytes = inMemory.get(file) ?? (await readStoredPdf(file).catch(() => undefined))
  if (!(bytes instanceof Uint8Array))
    throw new Error('The PDF is no longer stored in this browser. Open the lecture’s file again, or replace the PDF.')
  inMemory.set(file, bytes)
  return bytes
}

export async function deleteUnusedPdfs(isNeeded: (file: string) => boolean): Promise<void> {
  for (const [file, usedAt] of await entries<string, number>(timesOfLastUse)) {
    if (isNeeded(file) || Date.now() - usedAt < KEEP_UNUSED_ms) continue
    await del(file, files)
    await del(file, timesOfLastUse)
  }
}
