/** XML has no word for control characters, which a text of a user's may hold. */
export const withoutControls = (text: string) => text.toWellFormed().replace(/[^\P{Cc}\t\n\r]|[\uFFFE\uFFFF]/gu, '')

/** A drawing as the text of a file. */
export const svgFile = (svg: Element) =>
  `<?xml version="1.0" encoding="UTF-8"?>\n${withoutControls(new XMLSerializer().serializeToString(svg))}\n`
