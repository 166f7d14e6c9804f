import { readdirSync, readFileSync } from 'node:fs'
import { join, posix, sep } from 'node:path'
import { renderPage, STYLESHEET } from './layout.ts'
import { INDEX_SOURCE, pageNameOf } from './links.ts'
import { renderArticle } from './markdown.ts'
import { parseNavigation } from './navigation.ts'

const DESIGN_TOKENS = 'src/app/styles/tokens.css'
const MANUAL_STYLES = 'scripts/manual/manual.css'

/** The app selects its dark theme with a script. The manual has no scripts, so it follows the system's theme. */
const adaptTokens = (css: string): string =>
  css
    .replaceAll('url(/fonts/', 'url(../fonts/')
    .replace(/@media not print \{\s*\[data-theme="dark"\]/, '@media screen and (prefers-color-scheme: dark) {\n  :root')

/** Builds the manual of the repository at `root`. The keys are paths inside the manual's folder. */
export function buildManual(root: string): Map<string, string | Uint8Array> {
  const readText = (path: string) => readFileSync(join(root, path), 'utf8')
  const docs = readdirSync(join(root, 'docs'), { recursive: true, encoding: 'utf8' })
    .map((path) => posix.join('docs', ...path.split(sep)))
    .filter((path) => /\.(md|webp|png|svg)$/.test(path))
  const published = new Set([...docs, 'CHANGELOG.md', 'CONTRIBUTING.md'])
  const navigation = parseNavigation(readText(INDEX_SOURCE), published)

  const files = new Map<string, string | Uint8Array>()
  files.set(STYLESHEET, adaptTokens(readText(DESIGN_TOKENS)) + readText(MANUAL_STYLES))
  for (const source of published) {
    if (!source.endsWith('.md')) continue
    const article = renderArticle(readText(source), source, published)
    const page = pageNameOf(source)
    files.set(page, renderPage(page, article, navigation))
    // Every visitor downloads the manual for offline use, so images that no page shows are left out.
    for (const image of article.images) files.set(posix.relative('docs', image), readFileSync(join(root, image)))
  }
  return files
}
