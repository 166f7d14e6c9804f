import { escapeHtml } from '../../src/engine/text/escapeHtml.ts'
import type { Article, Heading } from './markdown.ts'
import type { NavigationGroup } from './navigation.ts'

export const STYLESHEET = 'manual.css'

const CONTENT_SECURITY_POLICY = [
  "default-src 'none'",
  "style-src 'self'",
  "img-src 'self'",
  "font-src 'self'",
  "base-uri 'none'",
  "form-action 'none'",
].join('; ')

/** A page with fewer sections needs no list of them. */
const MIN_OUTLINE_SECTIONS = 3

function renderNavigation(groups: readonly NavigationGroup[], currentPage: string): string {
  const lists = groups.map(({ title, links }) => {
    const items = links.map(({ page, text }) => {
      const current = page === currentPage ? ' aria-current="page"' : ''
      return `<li><a href="${page}"${current}>${escapeHtml(text)}</a></li>`
    })
    return `<h2>${escapeHtml(title)}</h2>\n<ul>${items.join('')}</ul>`
  })
  // A heading's anchor is always in lowercase, so it cannot collide with this ID.
  return `<nav class="contents" id="Contents" aria-label="Contents">\n${lists.join('\n')}\n</nav>`
}

function renderOutline(headings: readonly Heading[]): string {
  const sections = headings.filter(({ depth }) => depth === 2)
  if (sections.length < MIN_OUTLINE_SECTIONS) return ''
  const items = sections.map(({ id, text }) => `<li><a href="#${id}">${escapeHtml(text)}</a></li>`)
  return `<nav class="outline" aria-label="On this page"><h2>On this page</h2><ul>${items.join('')}</ul></nav>`
}

/** A complete HTML page. All of its URLs are relative, so the manual works under any base path. */
export function renderPage(page: string, article: Article, navigation: readonly NavigationGroup[]): string {
  const title = article.headings[0]?.text
  const fullTitle = title && page !== 'index.html' ? `${title} · Clusterscope manual` : 'Clusterscope manual'
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${CONTENT_SECURITY_POLICY}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>${escapeHtml(fullTitle)}</title>
<link rel="icon" type="image/svg+xml" href="../icons/icon.svg">
<link rel="stylesheet" href="${STYLESHEET}">
</head>
<body>
<header>
<a class="brand" href="index.html"><img src="../icons/icon.svg" alt="" width="26" height="26"><b>Clusterscope</b> Manual</a>
<a class="to-contents" href="#Contents">Contents</a>
<a class="to-app" href="../#/">Open the app</a>
</header>
<div class="columns">
<main>
${article.html}</main>
${renderOutline(article.headings)}
${renderNavigation(navigation, page)}
</div>
</body>
</html>
`
}
