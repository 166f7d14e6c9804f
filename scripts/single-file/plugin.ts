import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Plugin } from 'vite'
import { SINGLE_FILE_NAME } from '../../src/app/standalone/singleFileHtml.ts'
import { buildSingleFile } from './buildSingleFile.ts'

/** A Vite plugin that adds the whole app as one HTML file to the site. */
export function singleFilePlugin(): Plugin {
  return {
    name: 'single-file',
    // This runs after the page is written, because `npm run app` does not wait for the single file.
    async writeBundle({ dir = 'dist' }) {
      writeFileSync(join(dir, SINGLE_FILE_NAME), await buildSingleFile())
    },
    configureServer({ middlewares }) {
      middlewares.use(`/${SINGLE_FILE_NAME}`, (_, response, next) => {
        buildSingleFile().then((page) => response.end(page), next)
      })
    },
  }
}
