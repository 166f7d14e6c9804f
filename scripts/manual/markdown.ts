import { Marked, Renderer } from 'marked'
import { escapeHtml } from '../../src/engine/text/escapeHtml.ts'
import { plainTextOf } from './html.ts'
import { resolveLink, targetOf } from './links.ts'

export interface Heading {
  readonly depth: number
  readonly id: string
  readonly text: string
}

export interface Article {
  readonly html: string
  readonly headings: readonly Heading[]
  /** The repository paths of the images that the article shows. */
  readonly images: readonly string[]
}

/** Browsers also end a comment at `<!-->`, `<!--->` and `--!>`, so a comment must not contain these. */
const ALLOWED_HTML = /<br>|<!--(?!-?>)(?:(?!--!?>).)*-->/gs

/** The anchor that GitHub gives a heading, so that the same link works in the repository and in the manual. */
export function anchorOf(text: string, earlier: readonly Heading[]): string {
  const base = text
    .toLowerCase()
    .replace(/[^\p{L}\p{M}\p{N} _-]/gu, '')
    .replaceAll(' ', '-')
  let anchor = base
  for (let count = 1; earlier.some(({ id }) => id === anchor); count++) anchor = `${base}-${count}`
  return anchor
}

/** Renders one Markdown file. `source` and `published` are as in {@link resolveLink}. */
export function renderArticle(markdown: string, source: string, published: ReadonlySet<string>): Article {
  const headings: Heading[] = []
  const images: string[] = []
  let isInsideLink = false

  function resolve(href: string): string | undefined {
    const target = targetOf(href, source)
    if (published.has(target) && !target.endsWith('.md')) images.push(target)
    const url = resolveLink(href, source, published)
    return url && escapeHtml(url)
  }

  const marked = new Marked({
    renderer: {
      // The manual has the same origin as the app, so a page must not bring its own scripts or frames.
      html({ text }) {
        if (text.replace(ALLOWED_HTML, '').includes('<'))
          throw new Error(`${source}: the only HTML allowed is <br> and comments: ${text.trim()}`)
        return text
      },
      heading({ tokens, depth }) {
        const text = plainTextOf(tokens)
        const id = anchorOf(text, headings)
        headings.push({ depth, id, text })
        return `<h${depth} id="${id}">${this.parser.parseInline(tokens)}</h${depth}>\n`
      },
      link({ href, tokens }) {
        isInsideLink = true
        const content = this.parser.parseInline(tokens)
        isInsideLink = false
        const url = resolve(href)
        return url === undefined ? content : `<a href="${url}">${content}</a>`
      },
      image({ href, text }) {
        const url = resolve(href)
        if (url === undefined) return escapeHtml(text)
        const image = `<img src="${url}" alt="${escapeHtml(text)}">`
        // A screenshot is too small to read on a phone, so it links to its full size.
        return isInsideLink ? image : `<a href="${url}">${image}</a>`
      },
      // Code blocks and tables can scroll sideways, which a keyboard can do only if they take the focus.
      code: ({ text, lang = '' }) => {
        const fileName = /\btitle="([^"]+)"/.exec(lang)?.[1]
        const caption = fileName ?? (/\boutput\b/.test(lang) ? 'Output' : undefined)
        const block = `<pre tabindex="0"><code>${escapeHtml(text)}</code></pre>`
        return caption ? `<figure><figcaption>${escapeHtml(caption)}</figcaption>${block}</figure>\n` : `${block}\n`
      },
      table(token) {
        return `<div class="table" tabindex="0">${Renderer.prototype.table.call(this, token)}</div>\n`
      },
    },
  })
  return { html: marked.parse(markdown, { async: false }), headings, images }
}
