// Measures the gzipped JavaScript that the page loads at startup: the scripts in the built index.html and their static
// imports. Lazily loaded chunks and the service worker do not count.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'

/** @param {string} dist */
export function measureInitialLoad(dist) {
  const html = readFileSync(join(dist, 'index.html'), 'utf8')
  const files = [
    ...html.matchAll(/<script\b[^>]*\bsrc="([^"]+)"/g),
    ...html.matchAll(/<link\b[^>]*\brel="modulepreload"[^>]*\bhref="([^"]+)"/g),
  ].map((match) => match[1] ?? '')
  return [...new Set(files)].map((file) => ({ file, bytes: gzipSync(readFileSync(join(dist, file))).length }))
}
