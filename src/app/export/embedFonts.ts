import { toBase64 } from '@exodus/bytes/base64.js'

/** The data URL of each loaded font, keyed by the font's URL. */
const dataUrlCache = new Map<string, string>()

/** Returns `@font-face` rules with inline data for the fonts that an SVG image uses. */
export async function embedFontFaces(svg: Element): Promise<string> {
  const used = new Set<string>()
  for (const element of [svg, ...svg.querySelectorAll('[font-family]')]) {
    const [family] = (element.getAttribute('font-family') ?? '').split(',')
    used.add(unquoteFamily(family ?? ''))
  }
  const faces = [...document.styleSheets].flatMap((sheet) =>
    [...sheet.cssRules].flatMap((rule) => {
      if (!(rule instanceof CSSFontFaceRule) || !used.has(unquoteFamily(rule.style.getPropertyValue('font-family'))))
        return []
      const url = /url\("?([^")]+)"?\)/.exec(rule.style.getPropertyValue('src'))?.[1]
      return url === undefined ? [] : [{ rule, address: new URL(url, sheet.href ?? location.href).href }]
    }),
  )
  const rules = await Promise.all(
    faces.map(async ({ rule: { style }, address }) => {
      const data = await fetchFontDataUrl(address)
      if (data === undefined) return ''
      const family = unquoteFamily(style.getPropertyValue('font-family'))
      const weight = style.getPropertyValue('font-weight')
      const slant = style.getPropertyValue('font-style') || 'normal'
      return `@font-face{font-family:"${family}";font-weight:${weight};font-style:${slant};src:url(${data}) format("woff2")}`
    }),
  )
  return rules.join('')
}

/**
 * Returns CSS rules that set the optical size (`opsz`) of each text to its font size.
 *
 * Firefox lays out SVG text at a much larger size and then scales it down. Without these rules, it would pick the
 * narrow letter shapes meant for large text, which leaves gaps in a sentence.
 */
export function createOpticalSizeCss(svg: Element): string {
  const sizes = new Set([...svg.querySelectorAll('[font-size]')].map((text) => text.getAttribute('font-size') ?? ''))
  return [...sizes]
    .map((size) => `[font-size="${size}"]{font-variation-settings:"opsz" ${Number.parseFloat(size)}}`)
    .join('')
}

const unquoteFamily = (family: string) => family.trim().replaceAll('"', '')

/**
 * Returns a font as a data URL, or undefined if the font cannot be fetched. The exported image then uses an installed
 * font instead.
 */
async function fetchFontDataUrl(url: string): Promise<string | undefined> {
  const known = dataUrlCache.get(url)
  if (known !== undefined) return known
  const response = await fetch(url).catch(() => undefined)
  if (!response?.ok) return undefined
  const data = `data:font/woff2;base64,${toBase64(new Uint8Array(await response.arrayBuffer()))}`
  dataUrlCache.set(url, data)
  return data
}
