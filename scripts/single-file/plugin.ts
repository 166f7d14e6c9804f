import type { Plugin } from 'vite'
import { SINGLE_FILE_NAME } from '../../src/app/standalone/singleFileHtml.ts'
import { buildSingleFile } from './buildSingleFile.ts'

/** A Vite plugin that adds the whole app as one HTML file to the site. */
export function singleFilePlugin(): Plugin {
  return {
    name: 'single-file',
    async generateBundle() {
      this.emitFile({ type: 'asset', fileName: SINGLE_FILE_NAME, source: await buildSingleFile() })
    },
    configureServer({ middlewares }) {
      middlewares.use(`/${SINGLE_FILE_NAME}`, (_, response, next) => {
        buildSingleFile().then((page) => response.end(page), next)
      })
    },
  }
}
