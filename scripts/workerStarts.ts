import { readdirSync, readFileSync } from 'node:fs'
import { dirname, join, relative, resolve } from 'node:path'
import type { Plugin, Rolldown } from 'vite'
import { toModulePath } from './modulePath.ts'

const NEW_WORKER = /new Worker\(new URL\('([^']+)', import\.meta\.url\), \{ type: 'module' \}\)/g
const WORKER_FILTER = { id: { exclude: /node_modules/ }, code: 'new Worker(new URL(' }

const workerNameOf = (importer: string, path: string): string =>
  toModulePath(relative('.', resolve(dirname(importer), path)))

/** A worker's name is the path of its entry module. */
export function listWorkerNames(): string[] {
  return readdirSync('src', { recursive: true, encoding: 'utf8' })
    .filter((path) => /\.tsx?$/.test(path))
    .map((path) => join('src', path))
    .flatMap((file) =>
      [...readFileSync(file, 'utf8').matchAll(NEW_WORKER)].map(([, path = '']) => workerNameOf(file, path)),
    )
    .sort()
}

/** Returns a hook that replaces each `new Worker(…)` by the code from `formatStart`. */
export const replaceWorkerStarts = (
  formatStart: (name: string, context: Rolldown.PluginContext) => string,
  prefix = '',
): Plugin['transform'] => ({
  filter: WORKER_FILTER,
  handler(code, id) {
    const replaced = code.replace(NEW_WORKER, (_, path) => formatStart(workerNameOf(id, path), this))
    if (replaced.includes('new Worker(new URL(')) this.error(`A worker must be started as ${NEW_WORKER}`)
    return prefix + replaced
  },
})
