import { readFileSync } from 'node:fs'
import { extname, posix } from 'node:path'
import { type BundledManual, formatManualFragment } from '../../src/app/standalone/bundledManual.ts'
import { buildManual } from '../manual/build.ts'
import { STYLESHEET } from '../manual/layout.ts'
import { CONTENT_TYPES } from '../manual/plugin.ts'

const MAX_PICTURE_BYTES = 100_000

type ManualFiles = ReturnType<typeof buildManual>

/** Reads a file by its URL in the site's manual, whose parent folder holds the contents of `public`. */
const readLinkedFile = (url: string, files: ManualFiles): Buffer =>
  Buffer.from(files.get(url) ?? readFileSync(posix.join('public/manual', url)))

const toDataUrl = (url: string, files: ManualFiles): string =>
  `data:${CONTENT_TYPES[extname(url)] ?? 'text/plain'};base64,${readLinkedFile(url, files).toString('base64')}`

function convertLink(url: string, page: string, files: ManualFiles): string {
  if (/^https?:/i.test(url)) return `href="${url}"`
  const [path = '', anchor] = url.split('#')
  if (path.startsWith('../?') || path === '../') return `href="${url.slice('../'.length) || '#/'}"`
  if (path === '' || path.endsWith('.html'))
    return `href="${formatManualFragment(posix.basename(path || page, '.html'), anchor)}"`
  return `download="${posix.basename(path)}" href="${toDataUrl(path, files)}"`
}

/** Returns the body of a page of the site's manual, without references to other files. */
function convertPage(page: string, files: ManualFiles, maxPictureBytes: number): string {
  const [, body = ''] = /<body>(.*)<\/body>/s.exec(String(files.get(page))) ?? []
  const name = posix.basename(page, '.html')
  return (
    body
      // Browsers refuse to open a data URL as a page, so a picture cannot link to its full size.
      .replace(/<a href="([^"]+)">(<img src="\1"[^>]*>)<\/a>/g, '$2')
      .replace(/(?<=<a [^>]*)href="([^"]+)"/g, (_, url) => convertLink(url, page, files))
      .replace(/(?<=<(?:h\d|nav) [^>]*?id=")[^"]+/g, (anchor) => formatManualFragment(name, anchor).slice(1))
      .replace(/<img src="([^"]+)" alt="([^"]*)"[^>]*>/g, (tag, url, alt) =>
        readLinkedFile(url, files).length > maxPictureBytes
          ? `<em>A large picture is left out to keep this file small. Its description: ${alt}</em>`
          : tag.replace(url, toDataUrl(url, files)),
      )
  )
}

/** Converts the site's manual for the single file. */
export function bundleManual(maxPictureBytes = MAX_PICTURE_BYTES): BundledManual {
  const files = buildManual('.')
  const pages = [...files.keys()].filter((path) => path.endsWith('.html'))
  return {
    // The single file already has the fonts in the app's style sheet.
    style: String(files.get(STYLESHEET)).replace(/@font-face \{[^}]*\}/g, ''),
    pages: pages.map((page) => [posix.basename(page, '.html'), convertPage(page, files, maxPictureBytes)]),
  }
}
