import { readdirSync, readFileSync } from 'node:fs'
import type { Plugin } from 'vite'

const MODULE_ID = 'virtual:bundled-files'

/** The folders in `public` whose files the app fetches. */
const FOLDERS = ['scenarios', 'lectures', 'texts']

function readFile(path: string): string {
  const text = readFileSync(`public/${path}`, 'utf8')
  return path.endsWith('.json') ? JSON.stringify(JSON.parse(text)) : text
}

/** A Vite plugin that provides the site's data files as a module, because a page from the disk cannot fetch files. */
export function bundledFilesPlugin(): Plugin {
  return {
    name: 'bundled-files',
    resolveId: (id) => (id === MODULE_ID ? `\0${id}` : undefined),
    load(id) {
      if (id !== `\0${MODULE_ID}`) return undefined
      const paths = FOLDERS.flatMap((folder) => readdirSync(`public/${folder}`).map((name) => `${folder}/${name}`))
      return `export default new Map(${JSON.stringify(paths.sort().map((path) => [path, readFile(path)]))})`
    },
  }
}
