/** The distance between two lines of text, relative to the font size. */
export const PDF_LINE_HEIGHT = 1.25

export interface PdfTextStyle {
  readonly font: 'serif' | 'sans' | 'bold'
  /** The font size in points. */
  readonly size: number
  /** Hexadecimal RGB. */
  readonly color: string
}

/** Breaks text at spaces. A word that is wider than a line, such as a URL or Chinese text, breaks between characters. */
export function wrapTextToWidth(text: string, width: number, measure: (text: string) => number): string[] {
  const splitIfTooWide = (word: string) =>
    measure(word) <= width ? [word] : Array.from(new Intl.Segmenter().segment(word), ({ segment }) => segment)
  return text.split('\n').flatMap((paragraph) => {
    const lines: string[] = []
    let line = ''
    for (const part of paragraph.split(/(?<= )/).flatMap(splitIfTooWide)) {
      if (line !== '' && measure((line + part).trimEnd()) > width) {
        lines.push(line.trimEnd())
        line = ''
      }
      line += part
    }
    return [...lines, line.trimEnd()]
  })
}
