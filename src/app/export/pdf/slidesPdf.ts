import type { PDFPage } from 'pdf-lib'
import type { StudentPage } from '../../pdf/studentPage.ts'
import { formatFormulasAsText } from '../captureFormulas.ts'
import { type ExportedScreen, formatSpeakerNotes, numberScreens, scaleToFit } from '../exportedScreen.ts'
import {
  chooseSlideFontSizes,
  EXPORT_COLORS,
  fitPictureOnSlide,
  type PageRectangle,
  SLIDE_LAYOUT_RECTANGLES,
  SLIDE_SIZE,
} from '../slideLayout.ts'
import type { PdfTag } from './PdfStructure.ts'
import { PdfWriter } from './PdfWriter.ts'
import type { TextRasterizer } from './rasterizeText.ts'
import type { PdfTextStyle } from './wrapText.ts'

/** The boxes whose text can have formulas. */
const PROSE_BOXES: readonly PageRectangle[] = [
  SLIDE_LAYOUT_RECTANGLES.headline,
  SLIDE_LAYOUT_RECTANGLES.sectionSummary,
  SLIDE_LAYOUT_RECTANGLES.question,
]

/** Creates a PDF file with one page for each screen. The speaker notes are comments. */
export async function createSlidesPdf(
  title: string,
  screens: readonly ExportedScreen[],
  rasterizeText: TextRasterizer,
): Promise<Uint8Array<ArrayBuffer>> {
  const writer = await PdfWriter.create(title, rasterizeText)
  for (const screen of numberScreens(screens)) {
    const page = screen.pdfPage
      ? addImportedPage(writer, screen.pdfPage, screen)
      : await addSlidePage(writer, screen, screen.number)
    const notes = formatSpeakerNotes(screen)
    if (notes !== '') writer.addNotes(page, screen.hasFormulas ? await formatFormulasAsText(notes) : notes)
  }
  return writer.save()
}

/** The page keeps its own aspect ratio, so that a 4:3 page still fills a 4:3 projector. */
function addImportedPage(
  writer: PdfWriter,
  imported: StudentPage,
  { headline, altText = headline }: ExportedScreen,
): PDFPage {
  const size = scaleToFit(imported.picture, SLIDE_SIZE)
  const page = writer.addPage(size)
  writer.importedPage(imported, size, altText).draw(page, 0, 0)
  return page
}

async function addSlidePage(writer: PdfWriter, screen: ExportedScreen, number: number): Promise<PDFPage> {
  const { topic, headline, highlights, summary, question, picture, altText = headline } = screen
  const page = writer.addPage(SLIDE_SIZE)
  const sizes = chooseSlideFontSizes(screen)
  const write = async (
    text: string | undefined,
    box: PageRectangle,
    style: PdfTextStyle,
    isCentered: boolean,
    tag?: PdfTag,
  ) => {
    if (!text) return
    const block =
      screen.hasFormulas && PROSE_BOXES.includes(box)
        ? await writer.textWithFormulas(text, style, box, tag)
        : writer.text(text, style, box.width, tag)
    block.draw(page, box.x, box.y + (isCentered ? (box.height - block.height) / 2 : 0))
  }
  const muted = (size: number): PdfTextStyle => ({ font: 'sans', size, color: EXPORT_COLORS.mutedText })
  const headlineStyle: PdfTextStyle = { font: 'serif', size: sizes.headline, color: EXPORT_COLORS.text, highlights }
  await write(
    topic,
    picture ? SLIDE_LAYOUT_RECTANGLES.topic : SLIDE_LAYOUT_RECTANGLES.sectionTopic,
    muted(sizes.topic),
    true,
  )
  if (picture) {
    await write(headline, SLIDE_LAYOUT_RECTANGLES.headline, headlineStyle, false, 'H2')
    const box = fitPictureOnSlide(picture)
    writer.picture(picture, box, altText).draw(page, box.x, box.y)
  } else {
    await write(headline, SLIDE_LAYOUT_RECTANGLES.sectionTitle, headlineStyle, true, 'H1')
    await write(summary, SLIDE_LAYOUT_RECTANGLES.sectionSummary, muted(sizes.summary), false)
  }
  await write(
    question,
    SLIDE_LAYOUT_RECTANGLES.question,
    { font: 'bold', size: sizes.question, color: EXPORT_COLORS.text },
    true,
  )
  await write(
    String(number),
    { ...SLIDE_LAYOUT_RECTANGLES.number, x: SLIDE_LAYOUT_RECTANGLES.number.x + 34 },
    muted(sizes.number),
    true,
  )
  return page
}
