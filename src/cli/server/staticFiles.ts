import { existsSync, readdirSync } from 'node:fs'
import type { IncomingMessage, ServerResponse } from 'node:http'
import { basename, join } from 'node:path'
import compression from '@polka/compression'
import sirv from 'sirv'
import { InputError } from '../../library/inputError.ts'

export type RequestHandler = (request: IncomingMessage, response: ServerResponse) => void

/** Returns a request handler that serves the current files of `folder`. Throws an InputError if it does not exist. */
export function createStaticFileHandler(folder: string): RequestHandler {
  requireFolder(folder)
  const compress = compression({ threshold: 1 })
  const serve = sirv(folder, {
    // Look up each file when it is requested, because a build may replace the site.
    dev: true,
    etag: true,
    extensions: [],
    // Asset names contain a content hash. Any other file may change in an update.
    setHeaders(response, path) {
      response.setHeader('Cache-Control', path.startsWith('/assets/') ? 'max-age=31536000, immutable' : 'no-cache')
      // A browser shows a text file without a charset in a legacy code page.
      if (path.endsWith('.txt')) response.setHeader('Content-Type', 'text/plain; charset=utf-8')
    },
  })
  return (request, response) => {
    response.setHeader('X-Content-Type-Options', 'nosniff')
    // A sandboxed iframe has an opaque origin, so its script requests are cross-origin. All served files are public.
    response.setHeader('Access-Control-Allow-Origin', '*')
    response.setHeader('Vary', 'Accept-Encoding')
    if (request.method !== 'GET' && request.method !== 'HEAD')
      return void response.writeHead(405, { Allow: 'GET, HEAD' }).end()
    const path = (request.url ?? '').replace(/\?.*$/, '')
    // Redirect to the URL with a trailing slash, so that relative links in the folder's index page work.
    if (/^(?:\/[\w-]+)+$/.test(path) && existsSync(join(folder, path, 'index.html')))
      return void response.writeHead(302, { Location: `${basename(path)}/` }).end()
    request.url = path.endsWith('/') ? `${path}index.html` : path
    // A range refers to the uncompressed file, and the app never needs one.
    delete request.headers.range
    // The library does not read weights, and the weight 0 means that the client refuses gzip.
    if (!/\bgzip\s*;\s*q=0(?![.0]*[1-9])/.test(request.headers['accept-encoding'] ?? '')) compress(request, response)
    serve(request, response, () => {
      response.writeHead(404, { 'Content-Type': 'text/plain', 'Cache-Control': 'no-cache' }).end('Not found\n')
    })
  }
}

export function requireFolder(folder: string): void {
  if (!existsSync(folder))
    throw new InputError([{ path: folder, text: 'this folder does not exist; run npm run build to create it' }])
}

export const listServedFiles = (folder: string): string[] =>
  readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name))
