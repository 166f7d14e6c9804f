import {
  beginText,
  concatTransformationMatrix,
  drawObject,
  endText,
  PDFDocument,
  PDFHexString,
  type PDFPage,
  type PDFRef,
  popGraphicsState,
  pushGraphicsState,
  setFontAndSize,
  setTextMatrix,
  setTextRenderingMode,
  showText,
  TextRenderingMode,
} from 'pdf-lib'
import { EXPORT_AUTHOR_NAME, scaleToFit } from '../export/exportedScreen.ts'
import { type PageRectangle, SLIDE_SIZE } from '../export/slideLayout.ts'
import { embedPicture } from './embedPicture.ts'
import type { PageGlyph } from './pageGlyphs.ts'
import type { StudentPage } from './studentPage.ts'

/** A glyph of the invisible fonts. Its width is in thousandths of the font size. */
interface FontEntry {
  readonly text: string
  readonly width: number
}

/** A font has at most 256 codes, and one list of a ToUnicode map at most 100 entries. */
const GLYPHS_PER_FONT = 100

const toFontEntry = ({ text, width }: PageGlyph): FontEntry => ({ text, width: Math.round(1000 * width) })
const formatCode = (code: number): string => code.toString(16).padStart(2, '0')
const round = (value = 0): number => Math.round(100 * value) / 100

const formatToUnicodeMap = (entries: readonly FontEntry[]): string =>
  [
    '/CIDInit /ProcSet findresource begin 12 dict begin begincmap /CMapName /Text def /CMapType 2 def',
    '1 begincodespacerange <00> <ff> endcodespacerange',
    `${entries.length} beginbfchar`,
    // `fromText` starts with a byte order mark.
    ...entries.map(({ text }, code) => `<${formatCode(code)}> <${PDFHexString.fromText(text).asString().slice(4)}>`),
    'endbfchar endcmap CMapName currentdict /CMap defineresource pop end end',
  ].join('\n')

/**
 * Draws the picture of a page, and on top of it invisible text that can be searched.
 *
 * @param box in points, from the top left corner of the page.
 */
export function writeStudentPage(page: PDFPage, { picture, glyphs }: StudentPage, box: PageRectangle): void {
  const { width, height } = picture
  page.pushOperators(
    pushGraphicsState(),
    // From here on, coordinates are pixels of the picture.
    concatTransformationMatrix(box.width / width, 0, 0, -box.height / height, box.x, page.getHeight() - box.y),
    pushGraphicsState(),
    concatTransformationMatrix(width, 0, 0, -height, 0, height),
    drawObject(page.node.newXObject('Image', embedPicture(page.doc, picture))),
    popGraphicsState(),
  )
  writeText(page, glyphs)
  page.pushOperators(popGraphicsState())
}

function writeText(page: PDFPage, glyphs: readonly PageGlyph[]): void {
  const keyOf = (glyph: PageGlyph) => JSON.stringify(toFontEntry(glyph))
  const entries = new Map(glyphs.map((glyph) => [keyOf(glyph), toFontEntry(glyph)]))
  const indexes = new Map([...entries.keys()].map((key, i) => [key, i]))
  const fonts = Array.from({ length: Math.ceil(entries.size / GLYPHS_PER_FONT) }, (_, i) => {
    const font = addFont(page.doc, [...entries.values()].slice(i * GLYPHS_PER_FONT, (i + 1) * GLYPHS_PER_FONT))
    return page.node.newFontDictionary('Text', font)
  })
  page.pushOperators(beginText(), setTextRenderingMode(TextRenderingMode.Invisible))
  let current: (typeof fonts)[number] | undefined
  for (const glyph of glyphs) {
    const index = indexes.get(keyOf(glyph)) ?? 0
    const font = fonts[Math.floor(index / GLYPHS_PER_FONT)]
    if (font && font !== current) page.pushOperators(setFontAndSize(font, 1))
    current = font
    const [a, b, c, d, e, f] = glyph.matrix
    page.pushOperators(
      setTextMatrix(round(a), round(b), round(c), round(d), round(e), round(f)),
      showText(PDFHexString.of(formatCode(index % GLYPHS_PER_FONT))),
    )
  }
  page.pushOperators(endText())
}

/** A Type 3 font needs no font file, so it can represent the text of any script. Its glyphs draw nothing. */
function addFont({ context }: PDFDocument, entries: readonly FontEntry[]): PDFRef {
  const names = entries.map((_, code) => `g${code}`)
  const blank = context.register(context.stream('0 0 d0'))
  return context.register(
    context.obj({
      Type: 'Font',
      Subtype: 'Type3',
      FontBBox: [0, -200, 1000, 800],
      FontMatrix: [0.001, 0, 0, 0.001, 0, 0],
      CharProcs: Object.fromEntries(names.map((name) => [name, blank])),
      Encoding: { Type: 'Encoding', Differences: [0, ...names] },
      FirstChar: 0,
      LastChar: entries.length - 1,
      Widths: entries.map(({ width }) => width),
      ToUnicode: context.register(context.flateStream(formatToUnicodeMap(entries))),
    }),
  )
}

/** Returns a PDF that holds the given pages and nothing else. The same pages always give the same bytes. */
export async function createStudentPdf(pages: readonly StudentPage[]): Promise<Uint8Array> {
  const file = await PDFDocument.create({ updateMetadata: false })
  file.setProducer(EXPORT_AUTHOR_NAME)
  for (const page of pages) {
    const size = scaleToFit(page.picture, SLIDE_SIZE)
    writeStudentPage(file.addPage([size.width, size.height]), page, { x: 0, y: 0, ...size })
  }
  return file.save({ objectsPerTick: 1_000 })
}
