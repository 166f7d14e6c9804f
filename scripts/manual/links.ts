import { posix } from 'node:path'

/** The folder of the built site that holds the manual. */
export const MANUAL_FOLDER = 'manual'

export const INDEX_SOURCE = 'docs/README.md'

/** The name of a Markdown file's HTML page. All pages of the manual are in one folder. */
export const pageNameOf = (source: string): string =>
  source === INDEX_SOURCE ? 'index.html' : `${posix.basename(source, '.md').toLowerCase()}.html`

/** The path in the repository that a relative link points to, without its query and fragment. */
export const targetOf = (href: string, source: string): string =>
  posix.join(posix.dirname(source), href.replace(/[?#].*/, '')).replace(/\/$/, '')

/**
 * Converts a link in a Markdown file to a link in the built manual.
 *
 * @param source the path of the file that contains the link.
 * @param published the paths of the Markdown files and images that the manual can contain.
 * @returns undefined if the link points to a file that is not part of the site.
 * @throws if the link is neither relative nor an http(s) URL.
 */
export function resolveLink(href: string, source: string, published: ReadonlySet<string>): string | undefined {
  if (/^(#|https?:\/\/)/i.test(href)) return href
  // Other schemes can run code, and an absolute path breaks when the site is hosted in a subfolder.
  if (/^([/\\]|[a-z][a-z\d+.-]*:)/i.test(href))
    throw new Error(`${source}: a link must be relative or use http(s): ${href}`)
  const target = targetOf(href, source)
  const suffix = /[?#].*/.exec(href)?.[0] ?? ''
  // The app is one folder above the manual, as the repository's root is one folder above docs/.
  if (target === '.') return `../${suffix}`
  if (target === 'docs') return `index.html${suffix}`
  if (target.startsWith('public/')) return `../${posix.relative('public', target)}${suffix}`
  if (!published.has(target)) return undefined
  return (target.endsWith('.md') ? pageNameOf(target) : posix.relative('docs', target)) + suffix
}
