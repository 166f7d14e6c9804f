/** @module-tag slow */
import { createHash, scryptSync } from 'node:crypto'
import { expect, test } from 'vitest'
import { EncryptedStorage } from '../../../src/store/drafts/EncryptedStorage.ts'
import { openLock } from '../../../src/store/drafts/passwordLock.ts'

const TEXT = '{"correct":true,"text":"Zoë ≥ 3"}'

/** Returns the values on the disk, and a function that loads a page with an empty memory. */
function createDisk() {
  const values = new Map<string, string>()
  const disk = { getItem: (name) => values.get(name) ?? null, setItem: (name, text) => values.set(name, text) }
  return { values, loadPage: (isShared = true) => new EncryptedStorage(() => disk, isShared) }
}

test('after a reload, only the right password opens a value, and nothing else overwrites it', async () => {
  const { values, loadPage } = createDisk()
  const first = loadPage()
  expect(() => first.setItem('draft', TEXT)).toThrow()
  await first.unlock('correct horse')
  first.setItem('draft', TEXT)
  expect(values.get('draft')).not.toContain('correct')

  const second = loadPage()
  const lock = second.findMissingLock('draft')
  expect(await second.unlock('wrong horse', lock)).toBe(false)
  await second.unlock('a new password')
  expect(second.getItem('draft')).toBeNull()
  expect(() => second.setItem('draft', '')).toThrow()
  expect(await second.unlock('correct horse', lock)).toBe(true)
  expect(second.getItem('draft')).toBe(TEXT)
})

test('a value that another file has changed or moved is refused', async () => {
  const { values, loadPage } = createDisk()
  const storage = loadPage()
  await storage.unlock('correct horse')
  storage.setItem('draft', TEXT)
  values.set('moved', values.get('draft'))
  values.set('draft', values.get('draft').slice(0, -4))
  for (const name of ['draft', 'moved']) expect(() => storage.getItem(name)).toThrow()
})

test('a value that the first release with encryption stored still opens, and then gets a stronger lock', async () => {
  const { values, loadPage } = createDisk()
  values.set(
    'draft',
    'clusterscope-encrypted/1:5002f3c5e6cfe9917512c7c46f7babd2.23a51d094808f5d47712951d1a9d810d70bae3035ba6efd0557e77e47b77bf4e:xPDoUTWczI_Mrwlcj6_kG_g8659TdoTBsXSRfoqwZwlgmQVoOayYcntmp7schx2FJw7y0vZw5mlDpEhRxQBm6mptabcciMgZ4MbeIZ0',
  )
  const storage = loadPage()
  await storage.unlock('correct horse', storage.findMissingLock('draft'))
  expect(storage.getItem('draft')).toBe(TEXT)
  expect(storage.isOutdated(storage.findLock('draft'))).toBe(true)
  storage.setItem('draft', TEXT)
  expect(values.get('draft')).toMatch(/^clusterscope-encrypted\/2:scrypt-131072-8-1\./)
  expect(storage.isOutdated(storage.findLock('draft'))).toBe(false)

  // The single file of that release also encrypted at the root of an origin.
  const atRoot = loadPage(false)
  atRoot.setItem('other', TEXT)
  expect(values.get('other')).toBe(TEXT)
  expect(() => atRoot.setItem('draft', '')).toThrow()
  await atRoot.unlock('correct horse', atRoot.findMissingLock('draft'))
  expect(atRoot.getItem('draft')).toBe(TEXT)
})

test('the stored parameters are those of the key', async () => {
  const key = scryptSync('correct horse', 'salt', 32, { N: 2 ** 10, r: 4, p: 3 })
  const lock = `scrypt-1024-4-3.salt.${createHash('sha256').update(key).digest('hex')}`
  expect(await openLock('correct horse', lock)).toEqual({ lock, key: new Uint8Array(key) })
  await expect(openLock('correct horse', lock.replace('-3.', '-99999.'))).rejects.toThrow()
})
