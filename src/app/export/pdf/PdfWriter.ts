import {
  BlendMode,
  concatTransformationMatrix,
  drawObject,
  PDFDocument,
  type PDFFont,
  PDFHexString,
  type PDFPage,
  popGraphicsState,
  pushGraphicsState,
  type RGB,
  rgb,
  StandardFonts,
} from 'pdf-lib'
import { hasFormulaMarkup } from '../../../narration/story/formulaMarkup.ts'
import { sumOverItems } from '../../../protocols/collections.ts'
import { stripControlCharacters } from '../../../ui/dom/xml.ts'
import type { ElementSize } from '../../../ui/hooks/useElementSize.ts'
import { embedPicture } from '../../pdf/embedPicture.ts'
import { toPagePicture } from '../../pdf/pagePicture.ts'
import type { StudentPage } from '../../pdf/studentPage.ts'
import { writeStudentPage } from '../../pdf/studentPdf.ts'
import { formatFormulasAsText } from '../captureFormulas.ts'
import { EXPORT_AUTHOR_NAME } from '../exportedScreen.ts'
import type { PaletteImage } from '../paletteImage.ts'
import { EXPORT_COLORS, type PageRectangle } from '../slideLayout.ts'
import { drawAsPdfMarkedContent, PdfStructure, type PdfTag } from './PdfStructure.ts'
import { rasterizeTextWithFormulas } from './rasterizeFormulas.ts'
import type { TextRasterizer } from './rasterizeText.ts'
import { PDF_LINE_HEIGHT, type PdfTextStyle, splitTextRangesAtLineBreaks, wrapTextToWidth } from './wrapText.ts'

/** Text or a picture that is measured but not placed yet. */
export interface PdfLayoutBlock {
  readonly height: number
  /** Draws the block with its top left corner at `x` and `y`, in points from the top left corner of the page. */
  draw(page: PDFPage, x: number, y: number): void
}

/** Builds a PDF file with our metadata, searchable text in any script, and alt text for pictures. */
export class PdfWriter {
  readonly #file: PDFDocument
  readonly #fonts: Readonly<Record<PdfTextStyle['font'], PDFFont>>
  readonly #structure: PdfStructure
  readonly #rasterizeText: TextRasterizer

  /** @param rasterizeText draws text with characters that the standard PDF fonts lack. */
  static async create(title: string, rasterizeText: TextRasterizer): Promise<PdfWriter> {
    const file = await PDFDocument.create()
    file.setTitle(stripControlCharacters(title), { showInWindowTitleBar: true })
    file.setAuthor(EXPORT_AUTHOR_NAME)
    file.setCreator(EXPORT_AUTHOR_NAME)
    file.setProducer(EXPORT_AUTHOR_NAME)
    return new PdfWriter(file, rasterizeText)
  }

  private constructor(file: PDFDocument, rasterizeText: TextRasterizer) {
    this.#file = file
    this.#rasterizeText = rasterizeText
    this.#structure = new PdfStructure(file)
    this.#fonts = {
      serif: file.embedStandardFont(StandardFonts.TimesRoman),
      sans: file.embedStandardFont(StandardFonts.Helvetica),
      bold: file.embedStandardFont(StandardFonts.HelveticaBold),
    }
  }

  addPage({ width, height }: ElementSize): PDFPage {
    return this.#file.addPage([width, height])
  }

  /** Wraps text at `width` points. */
  text(userText: string, style: PdfTextStyle, width: number, tag: PdfTag = 'P'): PdfLayoutBlock {
    const text = normalizeText(userText)
    const toIndexInText = (index: number) => normalizeText(userText.slice(0, index)).length
    const highlights = (style.highlights ?? []).map(
      ([start, end]) => [toIndexInText(start), toIndexInText(end)] as const,
    )
    const { size } = style
    const font = this.#fonts[style.font]
    const known = new Set(font.getCharacterSet())
    const hasGlyph = (letter: string) => letter === '\n' || known.has(letter.codePointAt(0) ?? 0)
    // Add up the widths of single letters. pdf-lib applies kerning when it measures a string but not when it draws one,
    // so its width for a whole string would be too small.
    const measureInFont = (part: string) =>
      sumOverItems(Array.from(part), (letter) => font.widthOfTextAtSize(letter, size))
    const { lines, image, measure } = Array.from(text).every(hasGlyph)
      ? { lines: wrapTextToWidth(text, width, measureInFont), image: undefined, measure: measureInFont }
      : this.#rasterizeText(text, style, width)
    const height = PDF_LINE_HEIGHT * size * lines.length
    const drawLines = (page: PDFPage, x: number, y: number) => {
      if (image) this.#drawImage(page, image, { x, y, width, height })
      for (const { row, start, end } of splitTextRangesAtLineBreaks(text, lines, highlights)) {
        const widthUpTo = (index: number) => measure(lines[row]?.slice(0, index) ?? '')
        const top = y + size * (0.15 + PDF_LINE_HEIGHT * row)
        drawHighlight(page, {
          x: x + widthUpTo(start),
          y: top,
          width: widthUpTo(end) - widthUpTo(start),
          height: 1.1 * size,
        })
      }
      for (const [i, line] of lines.entries()) {
        const options = { x, y: page.getHeight() - y - size * (1 + PDF_LINE_HEIGHT * i), size, font }
        if (image === undefined) page.drawText(line, { ...options, color: toPdfColor(style.color) })
        else drawInvisibleText(page, line, options)
      }
    }
    return { height, draw: (page, x, y) => this.#structure.addElement(page, tag, () => drawLines(page, x, y)) }
  }

  /** Like `text`, but typesets the formulas. A text that has a formula becomes an image that fits into `box`. */
  async textWithFormulas(
    text: string,
    style: PdfTextStyle,
    box: ElementSize,
    tag: PdfTag = 'P',
  ): Promise<PdfLayoutBlock> {
    const picture = hasFormulaMarkup(text) ? await rasterizeTextWithFormulas(text, style, box) : undefined
    if (picture === undefined) return this.text(text, style, box.width, tag)
    const { image, width, height } = picture
    const plainText = normalizeText(await formatFormulasAsText(text))
    const lines = wrapTextToWidth(plainText, width, ({ length }) => (length * style.size) / 2)
    const draw = (page: PDFPage, x: number, y: number) => {
      this.#drawImage(page, image, { x, y, width, height })
      for (const [i, line] of lines.entries()) {
        const baseline = page.getHeight() - y - (height * (i + 0.8)) / lines.length
        drawInvisibleText(page, line, { x, y: baseline, size: style.size, font: this.#fonts[style.font] })
      }
    }
    return { height, draw: (page, x, y) => this.#structure.addElement(page, tag, () => draw(page, x, y)) }
  }

  picture(image: PaletteImage, size: ElementSize, altText: string): PdfLayoutBlock {
    const draw: PdfLayoutBlock['draw'] = (page, x, y) => {
      const drawImage = () => this.#drawImage(page, image, { ...size, x, y })
      this.#structure.addElement(page, 'Figure', drawImage, stripControlCharacters(altText))
    }
    return { height: size.height, draw }
  }

  importedPage(imported: StudentPage, size: ElementSize, altText: string): PdfLayoutBlock {
    const draw: PdfLayoutBlock['draw'] = (page, x, y) => {
      const drawPage = () => writeStudentPage(page, imported, { ...size, x, y })
      this.#structure.addElement(page, 'Figure', drawPage, stripControlCharacters(altText))
    }
    return { height: size.height, draw }
  }

  /** Adds a thin frame, which shows the edge of a white slide on white paper. */
  framed(block: PdfLayoutBlock, width: number): PdfLayoutBlock {
    const { height } = block
    const draw: PdfLayoutBlock['draw'] = (page, x, y) => {
      block.draw(page, x, y)
      const border = { borderWidth: 0.4, borderColor: toPdfColor(EXPORT_COLORS.rule) }
      page.drawRectangle({ x, y: page.getHeight() - y - height, width, height, ...border })
    }
    return { height, draw }
  }

  drawRule(page: PDFPage, x: number, top: number, width: number): void {
    const y = page.getHeight() - top
    page.drawLine({ start: { x, y }, end: { x: x + width, y }, thickness: 0.4, color: toPdfColor(EXPORT_COLORS.rule) })
  }

  /** Adds speaker notes as a comment, which a PDF viewer shows only on request and does not print. */
  addNotes(page: PDFPage, notes: string): void {
    const { context } = this.#file
    const [right, top] = [page.getWidth() - 6, page.getHeight() - 6]
    // Our own icon is a small gray square. A viewer's default icon is large and yellow, and would distract the
    // audience.
    const icon = context.stream('0.8 g 3 3 6 6 re f', { Type: 'XObject', Subtype: 'Form', BBox: [0, 0, 12, 12] })
    const comment = context.obj({
      Type: 'Annot',
      Subtype: 'Text',
      Rect: [right - 12, top - 12, right, top],
      T: PDFHexString.fromText('Speaker notes'),
      Contents: PDFHexString.fromText(stripControlCharacters(notes)),
      AP: { N: context.register(icon) },
    })
    page.node.addAnnot(context.register(comment))
  }

  async save(): Promise<Uint8Array<ArrayBuffer>> {
    this.#structure.finish()
    return (await this.#file.save()) as Uint8Array<ArrayBuffer>
  }

  #drawImage(page: PDFPage, image: PaletteImage, box: PageRectangle): void {
    page.pushOperators(
      pushGraphicsState(),
      concatTransformationMatrix(box.width, 0, 0, box.height, box.x, page.getHeight() - box.y - box.height),
      drawObject(page.node.newXObject('Image', embedPicture(this.#file, toPagePicture(image)))),
      popGraphicsState(),
    )
  }
}

/** Invisible letters on top of an image represent the real text, so that readers can search and copy it. */
function drawInvisibleText(
  page: PDFPage,
  line: string,
  options: { x: number; y: number; size: number; font: PDFFont },
): void {
  const known = new Set(options.font.getCharacterSet())
  const substitute = Array.from(line, (letter) => (known.has(letter.codePointAt(0) ?? 0) ? letter : '?')).join('')
  const drawSubstitute = () => page.drawText(substitute, { ...options, opacity: 0 })
  drawAsPdfMarkedContent(page, 'Span', `/ActualText ${PDFHexString.fromText(line).toString()}`, drawSubstitute)
}

const normalizeText = (text: string): string => stripControlCharacters(text).replace(/[^\S\n]+/g, ' ')

/**
 * Highlights text with a tint and an underline, which is still visible in a grayscale print. The tint uses the multiply
 * blend mode, so that it does not cover text that was drawn as an image.
 */
function drawHighlight(page: PDFPage, { x, y, width, height }: PageRectangle): void {
  const box = { x, y: page.getHeight() - y - height, width }
  page.drawRectangle({ ...box, height, color: toPdfColor(EXPORT_COLORS.highlight), blendMode: BlendMode.Multiply })
  page.drawRectangle({ ...box, height: height / 24, color: toPdfColor(EXPORT_COLORS.highlightLine) })
}

function toPdfColor(hex: string): RGB {
  const channel = (start: number) => Number.parseInt(hex.slice(start, start + 2), 16) / 255
  return rgb(channel(0), channel(2), channel(4))
}
