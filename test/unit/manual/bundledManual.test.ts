import { describe, expect, it } from 'vitest'
import { bundleManual } from '../../../scripts/single-file/bundleManual.ts'

const findAll = (html: string, pattern: RegExp) => [...html.matchAll(pattern)].map(([, found = '']) => found)

describe('the manual inside the single file', () => {
  // This limit is lower than the real one, so that some of today's pictures exceed it.
  const { pages, style } = bundleManual(40_000)
  const html = pages.map(([, body]) => body).join('')

  it('links only to its own pages and anchors, the app, embedded files and websites', () => {
    const targets = new Set([...pages.map(([name]) => `manual/${name}`), ...findAll(html, /<\w[^>]* id="([^"]+)"/g)])
    const urls = findAll(html, /<(?:a|img) [^>]*?(?:href|src)="([^"]+)"/g)
    expect(urls).toContain('#manual/browsers/never-tried')
    expect(urls.filter((url) => !targets.has(url.slice(1)) && !/^(#\/|data:|https:)/.test(url))).toEqual([])
    expect(style).not.toContain('url(')
  })

  it('embeds small pictures, and replaces large pictures with their description', () => {
    const sizes = findAll(html, /<img src="data:image\/webp;base64,([^"]+)"/g).map((data) => atob(data).length)
    expect(sizes).not.toEqual([])
    expect(Math.max(...sizes)).toBeLessThanOrEqual(40_000)
    expect(html).toMatch(/picture is left out[^<]*description: \w/)
  })
})
