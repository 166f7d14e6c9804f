import { describe, expect, test } from 'vitest'
import { buildManual } from '../../../scripts/manual/build.ts'
import { resolveLink } from '../../../scripts/manual/links.ts'
import { renderArticle } from '../../../scripts/manual/markdown.ts'
import { parseNavigation } from '../../../scripts/manual/navigation.ts'
import { userManualUrlForTopic } from '../../../src/app/topicManualUrl.ts'
import { COURSE_TOPICS } from '../../../src/labs/catalog.ts'

const published = new Set([
  'docs/README.md',
  'docs/chord.md',
  'docs/raft.md',
  'docs/images/ring.webp',
  'CONTRIBUTING.md',
])
const render = (markdown: string) => renderArticle(markdown, 'docs/chord.md', published)

describe('links', () => {
  test.each([
    ['docs/chord.md', 'raft.md#try-it', 'raft.html#try-it'],
    ['docs/chord.md', 'README.md', 'index.html'],
    ['docs/chord.md', '../CONTRIBUTING.md', 'contributing.html'],
    ['CONTRIBUTING.md', 'docs/raft.md', 'raft.html'],
    ['CONTRIBUTING.md', 'docs/', 'index.html'],
    ['docs/chord.md', '../#/chord/chord-join-50/3', '../#/chord/chord-join-50/3'],
    ['docs/chord.md', '../?embed#/raft', '../?embed#/raft'],
    ['docs/chord.md', '../public/scenario.schema.json', '../scenario.schema.json'],
    ['docs/chord.md', '#sources', '#sources'],
    ['docs/chord.md', 'https://example.org/paper.md', 'https://example.org/paper.md'],
  ])('in %s, %s becomes %s', (source, href, expected) => {
    expect(resolveLink(href, source, published)).toBe(expected)
  })

  test.each([
    '[text](javascript:void(0))',
    '![text](data:image/png;base64,AAAA)',
    '<mailto:someone@example.org>',
    '[text](//example.org/)',
    '[text](/docs/raft.md)',
    '[text][1]\n\n[1]: FTP://example.org/',
  ])('%j is refused, because it is neither relative nor http(s)', (markdown) => {
    expect(() => render(markdown)).toThrow('docs/chord.md: a link must be relative or use http(s)')
  })

  test('a link to a file outside the site becomes plain text', () => {
    expect(render('[the *README*](../README.md)').html).toBe('<p>the <em>README</em></p>\n')
  })
})

describe('articles', () => {
  test('headings get the same anchors as on GitHub', () => {
    const { headings } = render('# What’s `at_ms`?\n## W + R > N\n## Try it\n## Try it\n## [Raft](raft.md) & co.')
    expect(headings.map(({ id }) => id)).toEqual(['whats-at_ms', 'w--r--n', 'try-it', 'try-it-1', 'raft--co'])
  })

  test('an image is collected and links to its full size, unless it is already in a link', () => {
    const image = '<img src="images/ring.webp" alt="A &quot;ring&quot;">'
    const { html, images } = render('![A "ring"](images/ring.webp)')
    expect(images).toEqual(['docs/images/ring.webp'])
    expect(html).toBe(`<p><a href="images/ring.webp">${image}</a></p>\n`)
    expect(render('[![A "ring"](images/ring.webp)](raft.md)').html).toBe(`<p><a href="raft.html">${image}</a></p>\n`)
  })

  test.each([
    '<script></script>',
    'Some <b>bold</b> text',
    '| Cell |\n| --- |\n| <br class="wide"> |',
    '<!-- note --><hr><!-- note -->',
    '<!--><hr>-->',
    '<!-- note --!><hr>-->',
  ])('the raw HTML in %j is refused', (markdown) => {
    expect(() => render(markdown)).toThrow('docs/chord.md: the only HTML allowed is <br> and comments')
  })

  test('line breaks, comments and tags inside code are allowed', () => {
    const { html } = render('<!-- W + R > N -->\n\nOne<br>two `<b>`')
    expect(html).toContain('<p>One<br>two <code>&lt;b&gt;</code></p>')
  })

  test('a code block is escaped and shows its file name', () => {
    const { html } = render('```html title="page.html"\n<iframe>\n```')
    expect(html).toContain('<figcaption>page.html</figcaption>')
    expect(html).toContain('<code>&lt;iframe&gt;</code>')
  })

  test('a table is in a focusable container, and its links are converted', () => {
    expect(render('| Page |\n| --- |\n| [Raft](raft.md) |').html).toMatch(
      /^<div class="table" tabindex="0"><table>.*<a href="raft.html">/s,
    )
  })
})

test('the navigation lists the first link of each list item and table row of the index', () => {
  const index = [
    '# Manual\nStart with [Raft](raft.md).',
    '## Topics\n- **[Chord](chord.md)**: read it before [Raft](raft.md).\n- [The app](../#/)',
    '## Notes\nNo pages.',
    '## Contributing\n| Page |\n| --- |\n| [Set-up](../CONTRIBUTING.md) |',
  ].join('\n\n')
  expect(parseNavigation(index, published)).toEqual([
    { title: 'Topics', links: [{ page: 'chord.html', text: 'Chord' }] },
    { title: 'Contributing', links: [{ page: 'contributing.html', text: 'Set-up' }] },
  ])
})

describe('the built manual', () => {
  const files = buildManual('.')
  const pages = [...files]
    .filter(([path]) => path.endsWith('.html'))
    .map(([path, html]) => ({ path, html: String(html) }))

  test('has the page that Help links to for each topic', () => {
    const urls = pages.map(({ path }) => `manual/${path}`)
    expect(COURSE_TOPICS.map(userManualUrlForTopic).filter((url) => !urls.includes(url))).toEqual([])
  })

  test('lists every page in the navigation', () => {
    const unlisted = pages.filter(({ html }) => !html.includes('aria-current="page"'))
    expect(unlisted.map(({ path }) => path)).toEqual(['index.html'])
  })

  test('has no scripts, inline styles or absolute paths', () => {
    const forbidden = /<script|<style|<[^>]+\s(style="|(href|src)="\/)/
    expect(pages.filter(({ html }) => forbidden.test(html)).map(({ path }) => path)).toEqual([])
  })

  test('uses the app’s fonts, and its dark colors if the system prefers them', () => {
    const css = String(files.get('manual.css'))
    expect(css).toContain('url(../fonts/')
    expect(css).toMatch(/prefers-color-scheme: dark\) \{\s*:root \{\s*color-scheme: dark/)
  })
})
