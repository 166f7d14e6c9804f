import { resolve } from 'node:path'
import type { Plugin } from 'vite'
import { toModulePath } from '../modulePath.ts'
import { listWorkerNames, replaceWorkerStarts } from '../workerStarts.ts'

const MODULE_ID = 'virtual:bundled-workers'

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
    transform: replaceWorkerStarts(
      (name) => `startBundledWorker('${name}')`,
      `import { startBundledWorker } from ${starter};`,
    ),
  }
}
