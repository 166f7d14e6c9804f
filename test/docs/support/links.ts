import { posix } from 'node:path'
import type { Token } from 'marked'
import { existsInRepository, type Page, readPage, tokensOf } from './pages.ts'

const hasScheme = (href: string) => /^[a-z][a-z+.-]*:/i.test(href)

function htmlAttributes(page: Page, name: string): string[] {
  const pattern = new RegExp(`\\s${name}="([^"]*)"`, 'g')
  return tokensOf(page, 'html').flatMap(({ text }) => [...text.matchAll(pattern)].map(([, value = '']) => value))
}

export function linksOf(page: Page): string[] {
  return [...tokensOf(page, 'link').map(({ href }) => href), ...htmlAttributes(page, 'href')]
}

/** The repository path that a relative link names. */
export function resolveLink(page: Page, href: string): string {
  const file = decodeURIComponent(href.replace(/[?#].*/, ''))
  return file === '' ? page.path : posix.join(posix.dirname(page.path), file)
}

function plainText(token: Token): string {
  if (token.type === 'html') return ''
  if ('tokens' in token && token.tokens) return token.tokens.map(plainText).join('')
  return 'text' in token ? token.text : ''
}

/** The anchors of a page. Headings get the ids that GitHub gives them. */
function anchorsOf(page: Page): Set<string> {
  const anchors = new Set(htmlAttributes(page, '(?:id|name)'))
  const counts = new Map<string, number>()
  for (const heading of tokensOf(page, 'heading')) {
    const slug = plainText(heading)
      .toLowerCase()
      .replace(/[^\p{L}\p{N} _-]/gu, '')
      .replaceAll(' ', '-')
    const count = counts.get(slug) ?? 0
    counts.set(slug, count + 1)
    anchors.add(count === 0 ? slug : `${slug}-${count}`)
  }
  return anchors
}

function checkLink(page: Page, href: string): string | undefined {
  const path = resolveLink(page, href)
  // The built manual is one folder below the app, as docs/ is one folder below the root.
  if (href.includes('#/')) {
    const reachesApp = page.path.startsWith('docs/') && path === './'
    return reachesApp ? undefined : 'a link to the app must lead from docs/ to the root of the site'
  }
  if (path !== page.path && !existsInRepository(path)) return 'no such file'
  const anchor = href.split('#')[1]
  if (anchor === undefined || !path.endsWith('.md')) return undefined
  const target = path === page.path ? page : readPage(path)
  return anchorsOf(target).has(decodeURIComponent(anchor)) ? undefined : 'no such anchor'
}

/** Checks relative links and their anchors. It never requests a link to another site. */
export function checkLinks(page: Page): string[] {
  return linksOf(page)
    .filter((href) => !hasScheme(href))
    .flatMap((href) => {
      const problem = checkLink(page, href)
      return problem === undefined ? [] : [`${href}: ${problem}`]
    })
}

export function checkPictures(page: Page): string[] {
  const images = tokensOf(page, 'image')
  const sources = [...images.map(({ href }) => href), ...htmlAttributes(page, 'src')]
  return [
    ...sources
      .filter((source) => !hasScheme(source) && !existsInRepository(resolveLink(page, source)))
      .map((source) => `${source}: no such file`),
    ...images.filter(({ text }) => text.trim() === '').map(({ href }) => `${href}: no alt text`),
  ]
}
