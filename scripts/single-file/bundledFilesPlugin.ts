import { readdirSync, readFileSync } from 'node:fs'
import type { Plugin } from 'vite'

const MODULE_ID = 'virtual:bundled-files'
/** Vite would parse a module whose id ends with `.json` as JSON. */
const EXTENSION = '.js'

/** The folders in `public` whose files the app fetches. */
const FOLDERS = ['scenarios', 'lectures', 'texts']

function readFile(path: string): string {
  const text = readFileSync(`public/${path}`, 'utf8')
  return path.endsWith('.json') ? JSON.stringify(JSON.parse(text)) : text
}

const listPaths = (): string[] =>
  FOLDERS.flatMap((folder) => readdirSync(`public/${folder}`).map((name) => `${folder}/${name}`)).sort()

const isAssignment = (path: string): boolean =>
  path.startsWith('lectures/') && JSON.parse(readFile(path)).assignment !== undefined

/** The teacher's files stay outside the app's script, so that a students' file can leave them out. */
export const bundleAssignments = (): Record<string, string> =>
  Object.fromEntries(
    listPaths()
      .filter(isAssignment)
      .map((path) => [path, readFile(path)]),
  )

/**
 * A Vite plugin that provides the site's data files as modules, because a page from the disk cannot fetch files. Each
 * file is a module of its own, so that a page unpacks only the files that it reads.
 */
export function bundledFilesPlugin(): Plugin {
  return {
    name: 'bundled-files',
    resolveId: (id) => (id.startsWith(MODULE_ID) ? `\0${id}${EXTENSION}` : undefined),
    load(id) {
      if (!id.startsWith(`\0${MODULE_ID}`)) return undefined
      const path = id.slice(`\0${MODULE_ID}/`.length, -EXTENSION.length)
      if (path !== '') return `export default ${JSON.stringify(readFile(path))}`
      const entries = listPaths()
        .filter((path) => !isAssignment(path))
        .map((path) => `['${path}', () => import('${MODULE_ID}/${path}')]`)
      return `export default new Map([${entries.join()}])`
    },
  }
}
