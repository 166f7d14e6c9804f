import { readdirSync } from 'node:fs'
import { readFile, stat } from 'node:fs/promises'
import type { IncomingMessage, ServerResponse } from 'node:http'
import { basename, extname, join, relative, sep } from 'node:path'
import { promisify } from 'node:util'
import { gzip } from 'node:zlib'
import { indexItemsBy } from '../../engine/text/collections.ts'
import { InputError } from '../portable/inputError.ts'

export type RequestHandler = (request: IncomingMessage, response: ServerResponse) => Promise<void>

const CONTENT_TYPES: Readonly<Record<string, string>> = {
  '.css': 'text/css; charset=utf-8',
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.json': 'application/json',
  '.png': 'image/png',
  '.svg': 'image/svg+xml',
  '.txt': 'text/plain; charset=utf-8',
  '.wasm': 'application/wasm',
  '.webmanifest': 'application/manifest+json',
  '.webp': 'image/webp',
  '.woff2': 'font/woff2',
  '.zip': 'application/zip',
}

/** Fonts, pictures and archives are compressed already. */
const COMPRESSIBLE_FILE = /\.(css|html|js|json|svg|txt|webmanifest)$/

const acceptsGzip = ({ headers }: IncomingMessage): boolean =>
  /\bgzip\b(?!\s*;\s*q=0(\.0*)?\s*(,|$))/i.test(headers['accept-encoding'] ?? '')

/** Returns a function that compresses each version of a file only once. */
function createCompressedFileCache(): (file: string, version: string) => Promise<Buffer> {
  const cache = new Map<string, { version: string; content: Buffer }>()
  return async (file, version) => {
    const cached = cache.get(file)
    if (cached?.version === version) return cached.content
    const content = await promisify(gzip)(await readFile(file))
    cache.set(file, { version, content })
    return content
  }
}

/** Returns a request handler that serves only the files that are in `folder` at the time of this call. */
export function createStaticFileHandler(folder: string): RequestHandler {
  const files = indexItemsBy(listServedFiles(folder), (file) => urlPathOf(folder, file))
  const readCompressed = createCompressedFileCache()
  return async (request, response) => {
    response.setHeader('X-Content-Type-Options', 'nosniff')
    // A sandboxed iframe has an opaque origin, so its script requests are cross-origin. All served files are public.
    response.setHeader('Access-Control-Allow-Origin', '*')
    if (request.method !== 'GET' && request.method !== 'HEAD') {
      response.writeHead(405, { Allow: 'GET, HEAD' }).end()
      return
    }
    const path = (request.url ?? '').replace(/\?.*$/, '')
    if (files.has(`${path}/index.html`)) {
      // Redirect to the URL with a trailing slash, so that relative links in the folder's index page work.
      response.writeHead(302, { Location: `${basename(path)}/` }).end()
      return
    }
    const file = files.get(path.endsWith('/') ? `${path}index.html` : path)
    try {
      if (file === undefined) throw new Error('File not found')
      const { size, mtimeMs } = await stat(file)
      const isCompressed = COMPRESSIBLE_FILE.test(file) && acceptsGzip(request)
      const version = `"${size}-${Math.round(mtimeMs)}${isCompressed ? '-gzip' : ''}"`
      response.setHeader('ETag', version)
      response.setHeader('Vary', 'Accept-Encoding')
      // Asset names contain a content hash. Any other file may change in an update.
      const isImmutable = path.startsWith('/assets/')
      response.setHeader('Cache-Control', isImmutable ? 'max-age=31536000, immutable' : 'no-cache')
      if (request.headers['if-none-match'] === version) {
        response.writeHead(304).end()
        return
      }
      const content = await (isCompressed ? readCompressed(file, version) : readFile(file))
      response.writeHead(200, {
        ...(isCompressed && { 'Content-Encoding': 'gzip' }),
        'Content-Type': CONTENT_TYPES[extname(file)] ?? 'application/octet-stream',
        'Content-Length': content.length,
      })
      response.end(request.method === 'HEAD' ? undefined : content)
    } catch {
      response.writeHead(404, { 'Content-Type': 'text/plain', 'Cache-Control': 'no-cache' }).end('Not found\n')
    }
  }
}

/** Throws an InputError if the folder does not exist. */
export function listServedFiles(folder: string): string[] {
  try {
    return readdirSync(folder, { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map((entry) => join(entry.parentPath, entry.name))
  } catch {
    throw new InputError([{ path: folder, text: 'this folder does not exist; run npm run build to create it' }])
  }
}

const urlPathOf = (folder: string, file: string) =>
  `/${relative(folder, file).split(sep).map(encodeURIComponent).join('/')}`
