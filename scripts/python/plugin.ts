import { createHash } from 'node:crypto'
import { appendFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { build, type Plugin, type Rolldown } from 'vite'
import type { PythonFileList } from '../../src/sandbox/python/pythonMessages.ts'
import { precompileStdlib } from './precompileStdlib.ts'
import { PYTHON_SANDBOX_HTML } from './sandboxPage.ts'

/** The folder of the large files. The page caches them on first use, so the service worker must not precache them. */
export const PYTHON_RUNTIME_FOLDER = 'python/runtime'

/** Bundles the worker and Pyodide into one classic script. Chromium starts no module worker in an opaque origin. */
async function buildWorkerScript(): Promise<Buffer> {
  const { output } = (await build({
    configFile: false,
    publicDir: false,
    logLevel: 'error',
    // A classic script has no `import.meta`. Pyodide does not use the value, because it is given all its files.
    define: { 'import.meta.url': '"file:///pyodide/"' },
    build: {
      write: false,
      modulePreload: false,
      rolldownOptions: {
        input: 'src/sandbox/python/pythonWorker.ts',
        // Pyodide imports these modules only in Node.
        external: [/^node:/, 'ws'],
        checks: { eval: false },
        output: { format: 'iife', codeSplitting: false },
      },
    },
  })) as Rolldown.RolldownOutput
  return Buffer.from(output[0].code)
}

/** Returns the contents of the site's folder `python`, by path. */
async function createPythonFiles(): Promise<Map<string, string | Buffer>> {
  const files = new Map<string, string | Buffer>()
  const add = (name: string, content: Buffer) => {
    const fileName = `${createHash('sha256').update(content).digest('hex').slice(0, 8)}-${name}`
    files.set(`${PYTHON_RUNTIME_FOLDER}/${fileName}`, content)
    return { path: `runtime/${fileName}`, bytes: content.length }
  }
  const list: PythonFileList = {
    script: add('worker.js', await buildWorkerScript()),
    wasm: add('pyodide.wasm', readFileSync('node_modules/pyodide/pyodide.asm.wasm')),
    stdlib: add('stdlib.zip', await precompileStdlib()),
  }
  return files.set('python/files.json', JSON.stringify(list)).set('python/sandbox.html', PYTHON_SANDBOX_HTML)
}

/**
 * A Vite plugin that adds Python (Pyodide) and its sandbox to the site.
 *
 * @param licensesFile gets Pyodide's notices appended, because its package has no license file.
 */
export function pythonRuntimePlugin(licensesFile: string): Plugin {
  return {
    name: 'python-runtime',
    // This runs after the page is written, because `npm run app` does not wait for Python.
    async writeBundle({ dir = 'dist' }) {
      mkdirSync(join(dir, PYTHON_RUNTIME_FOLDER), { recursive: true })
      for (const [path, content] of await createPythonFiles()) writeFileSync(join(dir, path), content)
      const { version, license } = JSON.parse(readFileSync('node_modules/pyodide/package.json', 'utf8'))
      const notices = readFileSync('scripts/python/LICENSES.txt', 'utf8')
      appendFileSync(join(dir, licensesFile), `\n## pyodide - ${version} (${license})\n\n${notices}`)
    },
    configureServer({ middlewares }) {
      let files: ReturnType<typeof createPythonFiles> | undefined
      middlewares.use('/python', ({ url = '' }, response, next) => {
        // The page asks for the list first, so a reload picks up changes to the worker.
        if (files === undefined || url === '/files.json') files = createPythonFiles()
        files.then((contents) => {
          const content = contents.get(`python${url}`)
          if (content === undefined) return next()
          response.setHeader('Content-Type', url.endsWith('.html') ? 'text/html' : 'application/octet-stream')
          response.end(content)
        }, next)
      })
    },
  }
}
