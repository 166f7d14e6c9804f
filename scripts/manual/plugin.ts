import { extname } from 'node:path'
import type { Plugin } from 'vite'
import { buildManual } from './build.ts'
import { MANUAL_FOLDER } from './links.ts'

export const CONTENT_TYPES: Readonly<Record<string, string>> = {
  '.css': 'text/css; charset=utf-8',
  '.html': 'text/html; charset=utf-8',
  '.png': 'image/png',
  '.svg': 'image/svg+xml',
  '.webp': 'image/webp',
}

/** Adds the manual to the built site and to the development server. */
export function manual(): Plugin {
  let root = ''
  return {
    name: 'manual',
    configResolved(config) {
      root = config.root
    },
    generateBundle() {
      for (const [path, source] of buildManual(root)) {
        this.emitFile({ type: 'asset', fileName: `${MANUAL_FOLDER}/${path}`, source })
      }
    },
    configureServer({ middlewares }) {
      middlewares.use(`/${MANUAL_FOLDER}`, (request, response) => {
        // Relative links need the slash after the folder's name.
        if (request.originalUrl === `/${MANUAL_FOLDER}`) {
          response.writeHead(302, { Location: `${MANUAL_FOLDER}/` }).end()
          return
        }
        const path = (request.url ?? '').replace(/^\/|\?.*/g, '') || 'index.html'
        // Built for each request, so that a reload shows the latest edit.
        const content = buildManual(root).get(path)
        if (content === undefined) response.writeHead(404).end('Not found\n')
        else response.writeHead(200, { 'Content-Type': CONTENT_TYPES[extname(path)] }).end(content)
      })
    },
  }
}
