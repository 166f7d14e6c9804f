/** Removes control characters, which user text may contain but XML cannot represent. */
export const stripControlCharacters = (text: string) =>
  text.toWellFormed().replace(/[^\P{Cc}\t\n\r]|[\uFFFE\uFFFF]/gu, '')

/** Returns an SVG element as the text of a standalone file. */
export const serializeSvg = (svg: Element) =>
  `<?xml version="1.0" encoding="UTF-8"?>\n${stripControlCharacters(new XMLSerializer().serializeToString(svg))}\n`
