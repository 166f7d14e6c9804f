import { readdirSync, readFileSync } from 'node:fs'
import { dirname, join, relative, resolve } from 'node:path'
import type { Plugin } from 'vite'
import { toModulePath } from '../modulePath.ts'

const MODULE_ID = 'virtual:bundled-workers'
const NEW_WORKER = /new Worker\(new URL\('([^']+)', import\.meta\.url\), \{ type: 'module' \}\)/g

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

/**
 * A Vite plugin that starts every worker from the app's own chunks, so that the protocols are bundled only once. The
 * worker's name selects its entry module.
 */
export function bundledWorkersPlugin(): Plugin {
  const starter = JSON.stringify(toModulePath(resolve('src/app/standalone/bundledWorker.ts')))
  return {
    name: 'bundled-workers',
    enforce: 'pre',
    resolveId: (id) => (id === MODULE_ID ? `\0${id}` : undefined),
    load(id) {
      if (id !== `\0${MODULE_ID}`) return undefined
      return `export default {${listWorkerNames()
        .map((name) => `'${name}': () => import('/${name}')`)
        .join()}}`
    },
    transform: {
      filter: { id: { exclude: /node_modules/ }, code: 'new Worker(new URL(' },
      handler(code, id) {
        const replaced = code.replace(NEW_WORKER, (_, path) => `startBundledWorker('${workerNameOf(id, path)}')`)
        if (replaced.includes('new Worker(new URL(')) this.error(`A worker must be started as ${NEW_WORKER}`)
        return `import { startBundledWorker } from ${starter};${replaced}`
      },
    },
  }
}
