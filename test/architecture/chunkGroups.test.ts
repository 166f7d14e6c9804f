import { posix, win32 } from 'node:path'
import { expect, test } from 'vitest'
import { createChunkGroups } from '../../scripts/chunkGroups.ts'
import { listSourceFiles } from './sources.ts'

const FILES = [...listSourceFiles(), 'node_modules/react/index.js', 'node_modules/acorn/dist/acorn.mjs']

/** Returns the names of the groups that accept each file, in a clone in the folder `root`. */
function listGroupsByFile(root: string, idOf: (file: string) => string): Record<string, unknown[]> {
  const groups = createChunkGroups(root)
  const namesOf = (id: string) =>
    groups
      .filter(({ test }) => typeof test !== 'function' || test(id))
      .flatMap(({ name }) => (typeof name === 'string' ? name : name(id, { getModuleInfo: () => null })) ?? [])
  return Object.fromEntries(FILES.map((file) => [file, namesOf(idOf(file))]))
}

const ON_LINUX = listGroupsByFile('/app', (file) => posix.join('/app', file))

test('a module can join the chunk of its lab or package', () => {
  expect(ON_LINUX['src/labs/raft/views.ts']).toEqual(['start', 'raft'])
  expect(ON_LINUX['node_modules/react/index.js']).toContain('react')
})

test.each([
  ['on Windows', 'C:\\Users\\ada\\app\\', (file: string) => win32.join('C:\\Users\\ada\\app', file)],
  ['on Windows, with forward slashes', 'c:\\src\\app', (file: string) => `C:/src/app/${file}`],
  ['below a folder named src', '/home/ada/src/clone', (file: string) => `/home/ada/src/clone/${file}`],
])('the chunks are the same in a clone %s', (_, root, idOf) => {
  expect(listGroupsByFile(root, idOf)).toEqual(ON_LINUX)
})
