import { PDFDocument, type PDFFont, type PDFPage, rgb, StandardFonts } from 'pdf-lib'
import { type ExportedKeyStep, scaleToFit } from './keyStepPage.ts'

/** A4 portrait, in points. The lower half of each page stays empty for handwritten notes. */
const PAPER = { width: 595, height: 842 } as const
const MARGIN = 48
const WIDTH = PAPER.width - 2 * MARGIN

/** Renders text as a PNG image, at three pixels per point. */
export type TextRasterizer = (text: string, size: number, width: number) => Promise<{ png: Uint8Array; height: number }>

/**
 * Creates a PDF handout with one page per key step: headline, image and question.
 *
 * @param rasterizeText renders text with characters that the standard PDF fonts lack.
 */
export async function createHandoutPdf(
  title: string,
  pages: readonly ExportedKeyStep[],
  rasterizeText: TextRasterizer,
): Promise<Uint8Array<ArrayBuffer>> {
  const file = await PDFDocument.create()
  file.setTitle(title)
  const serif = await file.embedFont(StandardFonts.TimesRoman)
  const plain = await file.embedFont(StandardFonts.Helvetica)
  /** Writes text below `top` and returns the y coordinate of its bottom edge. */
  const write = async (page: PDFPage, text: string, font: PDFFont, size: number, top: number) => {
    const known = new Set(font.getCharacterSet())
    if (Array.from(text).every((letter) => known.has(letter.codePointAt(0) ?? 0))) {
      const lines = wrapText(text, font, size)
      lines.forEach((line, i) => {
        page.drawText(line, { x: MARGIN, y: top - size - 1.35 * size * i, size, font, color: rgb(0.07, 0.09, 0.11) })
      })
      return top - 1.35 * size * lines.length
    }
    const { png, height } = await rasterizeText(text, size, WIDTH)
    page.drawImage(await file.embedPng(png), { x: MARGIN, y: top - height, width: WIDTH, height })
    return top - height
  }
  for (const [i, { claim, question, picture }] of pages.entries()) {
    const page = file.addPage([PAPER.width, PAPER.height])
    const pictureTop = (await write(page, claim, serif, 19, PAPER.height - MARGIN)) - 14
    const size = scaleToFit(picture, { width: WIDTH, height: 380 })
    page.drawImage(await file.embedPng(picture.png), { x: MARGIN, y: pictureTop - size.height, ...size })
    if (question !== undefined) await write(page, question, plain, 13, pictureTop - size.height - 20)
    page.drawText(`${i + 1} / ${pages.length}`, { x: MARGIN, y: 28, size: 9, font: plain })
  }
  return (await file.save()) as Uint8Array<ArrayBuffer>
}

function wrapText(text: string, font: PDFFont, size: number): readonly string[] {
  const lines: string[] = []
  for (const word of text.split(/\s+/)) {
    const longer = lines.length === 0 ? word : `${lines.at(-1)} ${word}`
    if (lines.length > 0 && font.widthOfTextAtSize(longer, size) <= WIDTH) lines[lines.length - 1] = longer
    else lines.push(word)
  }
  return lines
}
