/** @module-tag slow */
import { randomBytes } from 'node:crypto'
import { expect, test } from 'vitest'
import { decryptPdf, encryptPdf } from '../../../src/app/pdf/encryptedPdf.ts'
import { encryptedStorage } from '../../../src/store/drafts/privateStorage.ts'

test('a PDF of several chunks comes back whole, or not at all', async () => {
  await encryptedStorage.unlock('correct horse')
  const lock = encryptedStorage.lockOfNewValues
  const bytes = randomBytes(2 * 2 ** 21 + 1)
  const chunks = await encryptPdf(bytes, 'a.pdf', lock)
  expect(chunks).toHaveLength(3)
  expect(bytes.equals(await decryptPdf(chunks, 'a.pdf', lock))).toBe(true)
  for (const damaged of [chunks.slice(0, 2), [chunks[1], chunks[0], chunks[2]]])
    await expect(decryptPdf(damaged, 'a.pdf', lock)).rejects.toThrow()
  await expect(decryptPdf(chunks, 'b.pdf', lock)).rejects.toThrow()
})
