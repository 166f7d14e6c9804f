import { globSync, readFileSync } from 'node:fs'
import { basename } from 'node:path'
import { zipSync } from 'fflate'
import type { Plugin } from 'vite'

const MODULE_ID = 'virtual:pdf-data'
const PACKAGE = 'node_modules/pdfjs-dist'
/** Character maps, image decoders, and the two standard fonts for which a system has no replacement. */
const DATA_FILES = ['cmaps/*.bcmap', 'wasm/{jbig2,openjpeg}.wasm', 'standard_fonts/Foxit{Symbol,Dingbats}.pfb']
const LICENSE_FILES = ['cmaps/LICENSE', 'wasm/LICENSE_*{JBIG2,OPENJPEG}', 'standard_fonts/LICENSE_FOXIT']

const listFiles = (patterns: readonly string[]): string[] =>
  globSync(patterns.map((pattern) => `${PACKAGE}/${pattern}`)).sort()

/** A Vite plugin that packs the files that pdf.js requests for some PDFs into one module, which also works offline. */
export const pdfDataPlugin = (): Plugin => ({
  name: 'pdf-data',
  resolveId: (id) => (id === MODULE_ID ? `\0${id}` : undefined),
  load(id) {
    if (id !== `\0${MODULE_ID}`) return undefined
    const files = Object.fromEntries(listFiles(DATA_FILES).map((path) => [basename(path), readFileSync(path)]))
    // A fixed date keeps the name of the chunk the same in every build.
    return `export default '${Buffer.from(zipSync(files, { level: 9, mtime: '2000-01-01T12:00' })).toString('base64')}'`
  },
  generateBundle: {
    order: 'post',
    handler(_options, { 'licenses.txt': licenses }) {
      const notices = listFiles(LICENSE_FILES).map((path) => readFileSync(path, 'utf8').trim())
      if (licenses?.type === 'asset') licenses.source += `\n## Data files of pdfjs-dist\n\n${notices.join('\n\n')}\n`
    },
  },
})
