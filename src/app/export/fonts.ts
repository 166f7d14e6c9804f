/** The data URL of each loaded font, keyed by the font's URL. */
const loaded = new Map<string, string>()

/** Returns `@font-face` rules with inline data for the fonts that an SVG image uses. */
export async function fontFaces(drawing: Element): Promise<string> {
  const used = new Set<string>()
  for (const element of [drawing, ...drawing.querySelectorAll('[font-family]')]) {
    const [family] = (element.getAttribute('font-family') ?? '').split(',')
    used.add(nameOf(family ?? ''))
  }
  const faces = [...document.styleSheets].flatMap((sheet) =>
    [...sheet.cssRules].flatMap((rule) => {
      if (!(rule instanceof CSSFontFaceRule) || !used.has(nameOf(rule.style.getPropertyValue('font-family')))) return []
      const address = /url\("?([^")]+)"?\)/.exec(rule.style.getPropertyValue('src'))?.[1]
      return address === undefined ? [] : [{ rule, address: new URL(address, sheet.href ?? location.href).href }]
    }),
  )
  const rules = await Promise.all(
    faces.map(async ({ rule: { style }, address }) => {
      const data = await dataOf(address)
      if (data === undefined) return ''
      const family = nameOf(style.getPropertyValue('font-family'))
      const weight = style.getPropertyValue('font-weight')
      return `@font-face{font-family:"${family}";font-weight:${weight};src:url(${data}) format("woff2")}`
    }),
  )
  return rules.join('')
}

/**
 * Returns CSS rules that give each text the optical size that it has on the page. Firefox lays out SVG text at a much
 * larger size and scales it down, so it would choose the font's narrow display design and leave gaps in a sentence.
 */
export function opticalSizeRules(drawing: Element): string {
  const sizes = new Set(
    [...drawing.querySelectorAll('[font-size]')].map((text) => text.getAttribute('font-size') ?? ''),
  )
  return [...sizes]
    .map((size) => `[font-size="${size}"]{font-variation-settings:"opsz" ${Number.parseFloat(size)}}`)
    .join('')
}

const nameOf = (family: string) => family.trim().replaceAll('"', '')

/**
 * Returns undefined if the font cannot be fetched. The image still lists the font's name and similar fallback fonts.
 */
async function dataOf(address: string): Promise<string | undefined> {
  const known = loaded.get(address)
  if (known !== undefined) return known
  const blob = await fetch(address).then(
    (answer) => (answer.ok ? answer.blob() : undefined),
    () => undefined,
  )
  if (blob === undefined) return undefined
  const data = await new Promise<string>((done, failed) => {
    const reader = new FileReader()
    reader.onload = () => done((reader.result as string).replace(/^data:[^;,]*/, 'data:font/woff2'))
    reader.onerror = () => failed(reader.error)
    reader.readAsDataURL(blob)
  })
  loaded.set(address, data)
  return data
}
