import { concatBytes } from '@noble/hashes/utils.js'
import type { Lock } from '../../store/drafts/passwordLock.ts'
import { encryptedStorage } from '../../store/drafts/privateStorage.ts'

/** A PDF is encrypted in chunks, because 100 MB at once would block the page for seconds. */
const CHUNK_bytes = 2 ** 21

/** The cipher of a chunk includes its position, so that a missing or moved chunk is detected. */
async function convertChunks(
  direction: 'encrypt' | 'decrypt',
  chunks: readonly Uint8Array[],
  file: string,
  lock: Lock,
): Promise<Uint8Array[]> {
  const converted: Uint8Array[] = []
  for (const [i, chunk] of chunks.entries()) {
    if (i > 0) await new Promise((resolve) => setTimeout(resolve))
    converted.push(encryptedStorage.createCipher(lock, `${file} ${i}/${chunks.length}`)[direction](chunk))
  }
  return converted
}

export function encryptPdf(bytes: Uint8Array, file: string, lock: Lock): Promise<Uint8Array[]> {
  const length = Math.ceil(bytes.length / CHUNK_bytes)
  const chunks = Array.from({ length }, (_, i) => bytes.subarray(i * CHUNK_bytes, (i + 1) * CHUNK_bytes))
  return convertChunks('encrypt', chunks, file, lock)
}

/** Rejects if the chunks are damaged. */
export const decryptPdf = async (chunks: readonly Uint8Array[], file: string, lock: Lock): Promise<Uint8Array> =>
  concatBytes(...(await convertChunks('decrypt', chunks, file, lock)))
