import { resolve } from 'node:path'
import { build, type Plugin, type Rolldown } from 'vite'
import { toModulePath } from './modulePath.ts'
import { listWorkerNames, replaceWorkerStarts } from './workerStarts.ts'

const formatWorker = (url: string): string => `new Worker(${url}, { type: 'module' })`

/** Vite's helper reports a failed `import()` to the window, which a worker lacks. */
const reportImportErrorsInWorkers: Plugin = {
  name: 'import-errors-in-workers',
  transform: { filter: { id: /vite\/preload-helper/ }, handler: (code) => code.replaceAll('window.', 'self.') },
}

/** Without these groups, a worker would request dozens of small files. */
const WORKER_CHUNKS: Rolldown.CodeSplittingGroup[] = ['text', 'run', 'checker'].map((folder) => ({
  name: `engine-${folder}`,
  test: (id) => toModulePath(id).startsWith(`/src/engine/${folder}/`),
  minShareCount: 2,
}))

async function buildWorkers(): Promise<Rolldown.RolldownOutput['output']> {
  const nestedWorkers: Plugin = {
    name: 'nested-workers',
    enforce: 'pre',
    transform: replaceWorkerStarts((name, context) =>
      formatWorker(`import.meta.ROLLUP_FILE_URL_${context.emitFile({ type: 'chunk', id: resolve(name) })}`),
    ),
  }
  const { output } = (await build({
    configFile: false,
    publicDir: false,
    base: './',
    logLevel: 'error',
    plugins: [nestedWorkers, reportImportErrorsInWorkers],
    build: {
      write: false,
      assetsInlineLimit: 0,
      modulePreload: false,
      rolldownOptions: { input: listWorkerNames(), output: { codeSplitting: { groups: WORKER_CHUNKS } } },
    },
  })) as Rolldown.RolldownOutput
  return output
}

/**
 * A Vite plugin that builds all workers together. Vite would build each one alone, and so compile and ship the
 * protocols once for every worker. The workers cannot share the page's chunks, which use the DOM when they load.
 */
export function workersPlugin(): Plugin {
  const urlsByName = new Map<string, string>()
  return {
    name: 'workers',
    apply: 'build',
    enforce: 'pre',
    async buildStart() {
      for (const file of await buildWorkers()) {
        const source = file.type === 'chunk' ? file.code : file.source
        const reference = this.emitFile({ type: 'asset', fileName: file.fileName, source })
        if (file.type === 'chunk' && file.isEntry && file.facadeModuleId)
          urlsByName.set(toModulePath(file.facadeModuleId).slice(1), `import.meta.ROLLUP_FILE_URL_${reference}`)
      }
    },
    transform: replaceWorkerStarts((name) => formatWorker(String(urlsByName.get(name)))),
  }
}
