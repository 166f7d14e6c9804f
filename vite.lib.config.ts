import { readdirSync, readFileSync } from 'node:fs'
import { resolve } from 'node:path'
import { defineConfig, normalizePath, type Plugin, transformWithOxc } from 'vite'
import { toModulePath } from './scripts/modulePath.ts'

const INTERPRETER = '@jitl/quickjs-wasmfile-release-sync'

/** Every command loads these modules. They must not import Node.js modules, because the library shares their file. */
const STARTUP_MODULES = [
  'engine/checker/codeError',
  'engine/kernel/runLimit',
  'engine/run/violations',
  'engine/scenario/parse',
  'engine/text/didYouMean',
  'engine/version',
  'library/packageFiles',
  'library/protocolScenario',
  'loading/decodeText',
  'protocols/collections',
]
const ENGINE_MODULES = [
  'engine/run/simulation',
  'library/explainScenario',
  'library/loadScenario',
  'library/modelCheckScenario',
]

const isOneOf = (modules: readonly string[]) => (id: string) =>
  modules.some((name) => toModulePath(id).endsWith(`/src/${name}.ts`))

/** Emits the library's type declarations. The given files must import types only from each other. */
function emitDeclarations(files: Readonly<Record<string, string>>): Plugin {
  return {
    name: 'declarations',
    async generateBundle() {
      for (const [file, path] of Object.entries(files)) {
        const source = readFileSync(path, 'utf8')
        const { declaration = '' } = await transformWithOxc(source, `${file}.ts`, {
          typescript: { declaration: {} },
        })
        this.emitFile({
          type: 'asset',
          fileName: `${file}.d.ts`,
          source: declaration.replace(/(from "\.\/\w+)\.ts"/g, '$1.js"'),
        })
      }
    },
  }
}

/** Copies the WebAssembly interpreter for user functions next to the code that loads it. */
function copyInterpreter(): Plugin {
  const fileName = 'emscripten-module.wasm'
  return {
    name: 'interpreter',
    transform: (code, id) =>
      toModulePath(id).endsWith('/interpreterFile.ts')
        ? code.replace(/[./]+node_modules\/[^'"]+/, fileName)
        : undefined,
    generateBundle() {
      const source = readFileSync(`node_modules/${INTERPRETER}/dist/${fileName}`)
      this.emitFile({ type: 'asset', fileName, source })
    },
  }
}

/** Copies the Python files of `folder`, which a verb runs, to the folder `name`. */
function copyPython(name: string, folder: string): Plugin {
  return {
    name,
    generateBundle() {
      for (const path of readdirSync(folder, { recursive: true, encoding: 'utf8' }))
        if (path.endsWith('.py'))
          this.emitFile({
            type: 'asset',
            fileName: `${name}/${normalizePath(path)}`,
            source: readFileSync(`${folder}/${path}`),
          })
    },
  }
}

// Builds the package's command line and library as plain JavaScript, with all dependencies bundled.
export default defineConfig({
  publicDir: false,
  plugins: [
    emitDeclarations({
      library: 'src/index.ts',
      libraryTypes: 'src/libraryTypes.ts',
      libraryProtocolTypes: 'src/libraryProtocolTypes.ts',
    }),
    copyInterpreter(),
    copyPython('spark-python', 'src/protocols/spark/python/runtime'),
    copyPython('mrjob-python', 'src/protocols/mapreduce/mrjob/runtime'),
  ],
  ssr: { noExternal: true },
  // The Node.js builds of these packages import modules that a browser lacks. Their builds for browsers run in both.
  resolve: {
    alias: {
      [`${INTERPRETER}/emscripten-module`]: resolve(`node_modules/${INTERPRETER}/dist/emscripten-module.browser.mjs`),
      '@exodus/bytes/encoding-browser.js': resolve('node_modules/@exodus/bytes/encoding-browser.browser.js'),
    },
  },
  build: {
    ssr: true,
    target: 'node26',
    outDir: 'lib',
    license: { fileName: 'licenses.txt' },
    rolldownOptions: {
      input: {
        clusterscope: 'src/cli/main.ts',
        library: 'src/index.ts',
        countThread: 'src/cli/wordCountWorker.ts',
      },
      output: {
        entryFileNames: '[name].js',
        chunkFileNames: '[name].js',
        // Node.js loads many small files slowly. So the modules that most commands need share two
        // files, instead of about 70. Each group includes the imports of the modules that it names.
        codeSplitting: {
          groups: [
            { name: 'startup', test: isOneOf(STARTUP_MODULES), priority: 1 },
            { name: 'engine', test: isOneOf(ENGINE_MODULES) },
          ],
        },
      },
    },
  },
})
