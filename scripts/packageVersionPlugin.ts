import { readFileSync } from 'node:fs'
import type { Plugin } from 'vite'
import { toModulePath } from './modulePath.ts'

/** A Vite plugin that reduces package.json to its version. The app would otherwise load the whole file. */
export const packageVersionPlugin = (): Plugin => ({
  name: 'package-version',
  load(id) {
    if (toModulePath(id) !== '/package.json') return undefined
    return JSON.stringify({ version: JSON.parse(readFileSync(id, 'utf8')).version })
  },
})
