import type { PDFPage } from 'pdf-lib'
import { type ExportedScreen, numberScreens, scaleToFit } from '../exportedScreen.ts'
import { EXPORT_COLORS } from '../slideLayout.ts'
import { type PdfLayoutBlock, PdfWriter } from './PdfWriter.ts'
import type { TextRasterizer } from './rasterizeText.ts'
import type { PdfTextStyle } from './wrapText.ts'

/** A4 portrait, in points. */
const PAPER = { width: 595, height: 842 } as const
const MARGIN = 42
const WIDTH = PAPER.width - 2 * MARGIN
const HEIGHT = PAPER.height - 2 * MARGIN
const MAX_PICTURE_HEIGHT = 230
/** An imported page includes its own title. */
const MAX_IMPORTED_PAGE_HEIGHT = 288
const MAX_FORMULA_TEXT_SIZE = { width: WIDTH, height: HEIGHT / 3 } as const
const BLOCK_GAP = 5
const ENTRY_GAP = 14
/** The distance between the ruled lines for handwritten notes. */
const RULE_SPACING = 22

const STYLES = {
  title: { font: 'serif', size: 24, color: EXPORT_COLORS.text },
  section: { font: 'serif', size: 18, color: EXPORT_COLORS.text },
  headline: { font: 'serif', size: 14, color: EXPORT_COLORS.text },
  question: { font: 'bold', size: 10, color: EXPORT_COLORS.text },
  notes: { font: 'sans', size: 9.5, color: EXPORT_COLORS.text },
  muted: { font: 'sans', size: 9, color: EXPORT_COLORS.mutedText },
} as const satisfies Record<string, PdfTextStyle>

/** Blocks that stay together on one page. */
type HandoutEntry = readonly PdfLayoutBlock[]

/**
 * Creates a handout for printing. Each page holds as many screens as fit, usually two. Ruled lines for handwritten
 * notes fill the remaining space.
 */
export async function createHandoutPdf(
  title: string,
  screens: readonly ExportedScreen[],
  rasterizeText: TextRasterizer,
): Promise<Uint8Array<ArrayBuffer>> {
  const writer = await PdfWriter.create(title, rasterizeText)
  const pages = paginate(await createEntries(writer, title, screens))
  for (const [i, entries] of pages.entries()) {
    const page = writer.addPage(PAPER)
    drawEntries(writer, page, entries)
    writer
      .text(`Page ${i + 1} of ${pages.length} · ${title}`, STYLES.muted, WIDTH)
      .draw(page, MARGIN, MARGIN + HEIGHT + 6)
  }
  return writer.save()
}

/**
 * Creates one entry for each key step. A section title is part of the next entry, so that no page ends with a title.
 */
async function createEntries(
  writer: PdfWriter,
  title: string,
  screens: readonly ExportedScreen[],
): Promise<HandoutEntry[]> {
  const write = (text: string | undefined, style: PdfTextStyle, tag?: 'H1' | 'H2') =>
    text ? [writer.text(text, style, WIDTH, tag)] : []
  const entries: HandoutEntry[] = []
  let sectionTitle: HandoutEntry = []
  const numbered = numberScreens(screens)
  for (const screen of numbered) {
    const { topic, headline, highlights, summary, question, notes, picture, pdfPage, hasFormulas } = screen
    const { number, altText = headline } = screen
    const writeProse = async (text: string | undefined, style: PdfTextStyle, tag?: 'H2') =>
      text && hasFormulas
        ? [await writer.textWithFormulas(text, style, MAX_FORMULA_TEXT_SIZE, tag)]
        : write(text, style, tag)
    const position = `Slide ${number} of ${numbered.at(-1)?.number}`
    let slide: HandoutEntry
    if (pdfPage) {
      const size = scaleToFit(pdfPage.picture, { width: WIDTH, height: MAX_IMPORTED_PAGE_HEIGHT })
      slide = [...write(position, STYLES.muted), writer.framed(writer.importedPage(pdfPage, size, altText), size.width)]
    } else if (picture) {
      slide = [
        ...write(`${position} · ${topic}`, STYLES.muted),
        ...(await writeProse(headline, { ...STYLES.headline, highlights }, 'H2')),
        writer.picture(picture, scaleToFit(picture, { width: WIDTH, height: MAX_PICTURE_HEIGHT }), altText),
      ]
    } else {
      sectionTitle = [...write(headline, STYLES.section, 'H1'), ...(await writeProse(summary, STYLES.notes))]
      continue
    }
    entries.push([
      ...(entries.length === 0 ? write(title, STYLES.title, 'H1') : []),
      ...sectionTitle,
      ...slide,
      ...(await writeProse(question, STYLES.question)),
      // Without its line breaks, even the longest note fits on a page.
      ...(await writeProse(notes?.replace(/\s+/g, ' '), STYLES.notes)),
    ])
    sectionTitle = []
  }
  return entries
}

const heightOfEntries = (entries: readonly HandoutEntry[]): number =>
  entries.flat().reduce((sum, { height }) => sum + height + BLOCK_GAP, entries.length * ENTRY_GAP)

function paginate(entries: readonly HandoutEntry[]): HandoutEntry[][] {
  const pages: HandoutEntry[][] = []
  for (const entry of entries) {
    const page = pages.at(-1)
    if (page !== undefined && heightOfEntries([...page, entry]) <= HEIGHT) page.push(entry)
    else pages.push([entry])
  }
  return pages
}

function drawEntries(writer: PdfWriter, page: PDFPage, entries: readonly HandoutEntry[]): void {
  const spaceForNotes = Math.max(0, HEIGHT - heightOfEntries(entries)) / entries.length
  let y = MARGIN
  for (const entry of entries) {
    for (const block of entry) {
      block.draw(page, MARGIN, y)
      y += block.height + BLOCK_GAP
    }
    for (let offset = RULE_SPACING; offset <= spaceForNotes; offset += RULE_SPACING)
      writer.drawRule(page, MARGIN, y + offset, WIDTH)
    y += spaceForNotes + ENTRY_GAP
  }
}
