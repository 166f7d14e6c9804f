import { posix, win32 } from 'node:path'
import { expect, test } from 'vitest'
import { createChunkGroups } from '../../scripts/chunkGroups.ts'

const [HOME, RUN, RAFT, CHORD] = [
  'src/app/home/HomePage.tsx',
  'src/app/run-page/LabRunPage.tsx',
  'src/labs/raft/views.ts',
  'src/labs/chord/views.ts',
]
const EDITOR = 'src/app/lecture/editor/Editor.tsx'

/** The importers of each module, and its chunk. */
const MODULES = {
  'src/ui/Link.tsx': [[HOME, RUN], 'common'],
  'src/ui/Share.tsx': [['src/app/header/menuItems.tsx', RUN], 'common'],
  'src/ui/Stage.tsx': [[RUN, RAFT], 'page'],
  'src/ui/Ring.tsx': [[RAFT, CHORD], 'page'],
  'src/ui/Log.tsx': [[RAFT, EDITOR], 'raft-shared'],
  'src/labs/raft/scene.ts': [[RAFT], 'raft'],
  'src/protocols/raft/server.ts': [['src/labs/raft/scene.ts'], 'raft'],
  'src/protocols/chord/node.ts': [[RAFT, CHORD], 'chord-raft'],
  'node_modules/katex/index.js': [[EDITOR], null],
}

function chooseChunks(root: string, idOf: (file: string) => string) {
  const importers = new Map(Object.entries(MODULES).map(([file, [files]]) => [idOf(file), files.map(idOf)]))
  const getModuleInfo = (id) =>
    importers.has(id) ? { importers: importers.get(id), dynamicImporters: [] } : { dynamicImporters: ['main'] }
  const { name } = createChunkGroups(root).at(-1)
  return Object.keys(MODULES).map((file) => name(idOf(file), { getModuleInfo }))
}

test.each([
  ['on Linux', '/app', (file: string) => posix.join('/app', file)],
  ['on Windows', 'C:\\Users\\ada\\app\\', (file: string) => win32.join('C:\\Users\\ada\\app', file)],
  ['on Windows, with forward slashes', 'c:\\src\\app', (file: string) => `C:/src/app/${file}`],
  ['below a folder named src', '/home/ada/src/clone', (file: string) => `/home/ada/src/clone/${file}`],
])('a module joins the chunk of the routes that need it, in a clone %s', (_, root, idOf) => {
  expect(chooseChunks(root, idOf)).toEqual(Object.values(MODULES).map(([, chunk]) => chunk))
})
