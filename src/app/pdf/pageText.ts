import type { PDFPageProxy } from 'pdfjs-dist'

/** A piece of text on a page, as pdf.js reports it. */
export interface PdfTextItem {
  readonly str: string
  readonly height: number
  readonly hasEOL: boolean
}

export interface PdfPageText {
  /** The first lines in the largest font. It is empty if the page has no words. */
  readonly title: string
  readonly lines: readonly string[]
}

interface Line {
  readonly text: string
  readonly size: number
}

const MAX_TITLE_LINES = 3
const MAX_TITLE_LENGTH = 120
const SIZE_TOLERANCE = 0.95

function joinIntoLines(items: readonly PdfTextItem[]): Line[] {
  const lines: PdfTextItem[][] = [[]]
  for (const item of items) {
    lines.at(-1)?.push(item)
    if (item.hasEOL) lines.push([])
  }
  return lines.flatMap((line) => {
    // Bullets from symbol fonts are private characters, which only the PDF's own font can draw.
    const text = line
      .map(({ str }) => str)
      .join('')
      .replace(/[\s\p{Co}\p{Cc}]+/gu, ' ')
      .trim()
    // A large sign in a formula must not make its line the title.
    const size = line.reduce((max, { str, height }) => (/\p{L}{2}/u.test(str) ? Math.max(max, height) : max), 0)
    return text === '' ? [] : { text, size }
  })
}

export function readPageText(items: readonly PdfTextItem[]): PdfPageText {
  const lines = joinIntoLines(items)
  const largest = lines.reduce((max, { size }) => Math.max(max, size), 0)
  const isLarge = ({ size }: Line) => size > SIZE_TOLERANCE * largest
  const fromTitle = largest === 0 ? [] : lines.slice(lines.findIndex(isLarge))
  const count = [...fromTitle, { text: '', size: 0 }].findIndex((line) => !isLarge(line))
  // If many lines have that size, the page has no heading, and its first line must do.
  const title = fromTitle
    .slice(0, count > MAX_TITLE_LINES ? 1 : count)
    .map(({ text }) => text)
    .join(' ')
  return {
    title: title.length > MAX_TITLE_LENGTH ? `${title.slice(0, MAX_TITLE_LENGTH - 1).toWellFormed()}…` : title,
    lines: lines.map(({ text }) => text),
  }
}

export async function readTextOfPage(page: PDFPageProxy): Promise<PdfPageText> {
  const { items } = await page.getTextContent()
  return readPageText(items.filter((item) => 'str' in item))
}
