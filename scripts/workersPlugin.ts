import { readdirSync, readFileSync } from 'node:fs'
import { dirname, join, relative, resolve } from 'node:path'
import { build, type Plugin, type Rolldown } from 'vite'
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
