/** @module-tag slow */
import { expect, test } from 'vitest'
import { EncryptedStorage } from '../../../src/store/drafts/EncryptedStorage.ts'

const TEXT = '{"correct":true,"text":"Zoë ≥ 3"}'

/** Returns the values on the disk, and a function that loads a page with an empty memory. */
function createDisk() {
  const values = new Map<string, string>()
  const disk = { getItem: (name) => values.get(name) ?? null, setItem: (name, text) => values.set(name, text) }
  return { values, loadPage: () => new EncryptedStorage(() => disk) }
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

test('a value that the first release with encryption stored still opens', async () => {
  const { values, loadPage } = createDisk()
  values.set(
    'draft',
    'clusterscope-encrypted/1:5002f3c5e6cfe9917512c7c46f7babd2.23a51d094808f5d47712951d1a9d810d70bae3035ba6efd0557e77e47b77bf4e:xPDoUTWczI_Mrwlcj6_kG_g8659TdoTBsXSRfoqwZwlgmQVoOayYcntmp7schx2FJw7y0vZw5mlDpEhRxQBm6mptabcciMgZ4MbeIZ0',
  )
  const storage = loadPage()
  await storage.unlock('correct horse', storage.findMissingLock('draft'))
  expect(storage.getItem('draft')).toBe(TEXT)
})
