import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { gzipSync } from 'node:zlib'
import { build, type Plugin, type Rolldown } from 'vite'
import { PACK_SEPARATOR } from '../../src/app/standalone/packedChunks.ts'
import { toScriptSafeJson, toUnicodeEscape } from '../../src/app/standalone/scriptSafeJson.ts'
import { formatSingleFileHtml } from '../../src/app/standalone/singleFileHtml.ts'
import { sourcePlugins } from '../sourcePlugins.ts'
import { renderThumbnailsOnce } from '../thumbnails/plugin.ts'
import { bundleAssignments, bundledFilesPlugin } from './bundledFilesPlugin.ts'
import { bundledWorkersPlugin } from './bundledWorkersPlugin.ts'
import { bundleManual } from './bundleManual.ts'
import { PAGE_ENTRY, packChunks, WORKER_ENTRY } from './packChunks.ts'

/**
 * Removes the QuickJS loader's reference to its WebAssembly file. The loader never uses this reference, because
 * interpreter.ts supplies the binary. Without this plugin, the bundle would contain the binary twice.
 */
const avoidDuplicateWasm: Plugin = {
  name: 'interpreter-once',
  enforce: 'pre',
  transform: (code, id) =>
    id.includes('emscripten-module.browser')
      ? code.replace('new URL("emscripten-module.wasm",import.meta.url)', '{}')
      : undefined,
}

/** The single file has no service worker, so it never loads this module. */
const SERVICE_WORKER_REGISTRATION = 'virtual:pwa-register'

const omitServiceWorker: Plugin = {
  name: 'no-service-worker',
  resolveId: (id) => (id === SERVICE_WORKER_REGISTRATION ? `\0${id}` : undefined),
  load: (id) => (id === `\0${SERVICE_WORKER_REGISTRATION}` ? 'export function registerSW() {}' : undefined),
}

async function bundle(input: string[], outputOptions: Rolldown.OutputOptions, plugins: readonly Plugin[] = []) {
  const { output } = (await build({
    configFile: false,
    publicDir: false,
    logLevel: 'error',
    plugins: [...plugins],
    // Inline the fonts too. The site serves them as files from the public folder.
    resolve: { alias: { '/fonts': `${process.cwd()}/public/fonts` } },
    define: {
      // An inline script has no URL of its own.
      'import.meta.url': 'location.href',
      'import.meta.env.IS_SINGLE_FILE': 'true',
    },
    build: {
      write: false,
      reportCompressedSize: false,
      assetsInlineLimit: Number.POSITIVE_INFINITY,
      cssCodeSplit: false,
      modulePreload: false,
      license: { fileName: 'licenses.txt' },
      rolldownOptions: {
        input,
        experimental: { lazyBarrel: true },
        output: outputOptions,
      },
    },
  })) as Rolldown.RolldownOutput
  const readAsset = (suffix: string) =>
    String((output.find(({ fileName }) => fileName.endsWith(suffix)) as Rolldown.OutputAsset).source)
  return { script: output[0].code, chunks: output.filter((file) => file.type === 'chunk'), readAsset }
}

/**
 * A module script would need a URL, which the Content Security Policy cannot allow by a hash, and Chromium starts no
 * module worker in a page from the disk. So the chunks are CommonJS modules, which the loader runs.
 */
const CHUNK_FORMAT: Rolldown.OutputOptions = {
  format: 'cjs',
  dynamicImportInCjs: false,
  minifyInternalExports: true,
  entryFileNames: '[hash].js',
  chunkFileNames: '[hash].js',
}

const compress = (text: string): string => gzipSync(text, { level: 9 }).toString('base64')

// The parts must be ASCII: see `formatSingleFileHtml`.
const toAsciiCss = (css: string): string =>
  css.replace(/\P{ASCII}/gu, (character) => `\\${character.codePointAt(0)?.toString(16)} `)
const toAsciiScript = (script: string): string => script.replace(/[\x80-\uffff]/g, toUnicodeEscape)

const formatCspHash = (text: string): string => `'sha256-${createHash('sha256').update(text).digest('base64')}'`

/** Returns the whole app, without Python, as one HTML page. */
export async function buildSingleFile(): Promise<string> {
  const plugins = [bundledWorkersPlugin(), bundledFilesPlugin(), avoidDuplicateWasm, omitServiceWorker]
  const app = await bundle([PAGE_ENTRY, WORKER_ENTRY], CHUNK_FORMAT, [...plugins, ...sourcePlugins()])
  const { index, scripts } = packChunks(app.chunks, Object.keys((await renderThumbnailsOnce()).firstScenarios))
  const { script } = await bundle(['src/app/standalone/loader.ts'], { format: 'iife' })
  const loader = toAsciiScript(`${readFileSync('public/theme.js', 'utf8')};${script}`)
    // The HTML parser normalizes line endings, which would change the hash.
    .replaceAll('\r\n', '\n')
  const style = toAsciiCss(app.readAsset('.css'))
  const fontLicenses = ['LICENSES', 'OFL'].map((name) => readFileSync(`public/fonts/${name}.txt`, 'utf8'))
  const policy = [
    "default-src 'none'",
    `script-src ${[loader, ...scripts].map(formatCspHash).join(' ')} 'wasm-unsafe-eval'`,
    `style-src ${formatCspHash(style)}`,
    'font-src data:',
    'img-src data: blob:',
    // The interpreter for the user's code, and the fonts of an exported image, are read from data URLs.
    'connect-src data:',
    'worker-src blob:',
    "base-uri 'none'",
    "form-action 'none'",
  ]
  return formatSingleFileHtml({
    policy: policy.join('; '),
    icon: `data:image/svg+xml;base64,${readFileSync('public/icons/icon.svg', 'base64')}`,
    style,
    app: [JSON.stringify(index), ...scripts].map(compress).join(PACK_SEPARATOR),
    manual: compress(JSON.stringify(bundleManual())),
    assignments: toAsciiScript(toScriptSafeJson(bundleAssignments())),
    loader,
    licenses: [app.readAsset('licenses.txt'), ...fontLicenses].join('\n').replaceAll('\r', ''),
  })
}
