import { toBase64 } from '@exodus/bytes/base64.js'
import { strFromU8, strToU8, unzipSync, type ZippableFile, zipSync } from 'fflate'
import PptxGenJS from 'pptxgenjs'
import { filterRecord } from '../../engine/text/collections.ts'
import { hasFormulaMarkup } from '../../narration/story/formulaMarkup.ts'
import { stripControlCharacters } from '../../ui/dom/xml.ts'
import { formatFormulasAsText } from './captureFormulas.ts'
import {
  EXPORT_AUTHOR_NAME,
  type ExportedScreen,
  formatSpeakerNotes,
  isTitleScreen,
  numberScreens,
} from './exportedScreen.ts'
import type { PaletteImage } from './paletteImage.ts'
import { wrapInPng } from './png.ts'
import { layOutTextWithFormulas } from './slideFormulas.ts'
import {
  chooseSlideFontSizes,
  divideSlideBody,
  EXPORT_COLORS,
  fitPictureOnSlide,
  type PageRectangle,
  SLIDE_LAYOUT_RECTANGLES,
  SLIDE_SIZE,
} from './slideLayout.ts'
import { layOutSlideText } from './slideText.ts'

const POINTS_PER_INCH = 72
const KEY_STEP_MASTER = 'Step'
const SECTION_MASTER = 'Section title'
const IMPORTED_PAGE_MASTER = 'Imported page'
/** Even a portrait page covers this box. */
const HIDDEN_TITLE_BOX = { x: 330, y: 220, width: 300, height: 100 } as const

/**
 * Creates a PowerPoint file with one slide for each screen. All text stays editable, except inside figures and
 * imported pages, and in paragraphs with a formula such as a fraction.
 */
export async function createSlideDeck(
  title: string,
  screens: readonly ExportedScreen[],
): Promise<Uint8Array<ArrayBuffer>> {
  const file = new PptxGenJS()
  file.title = stripControlCharacters(title)
  file.author = EXPORT_AUTHOR_NAME
  file.company = ''
  file.subject = ''
  file.layout = 'LAYOUT_WIDE'
  file.theme = { headFontFace: 'Georgia', bodyFontFace: 'Arial' }
  defineMaster(file, KEY_STEP_MASTER, SLIDE_LAYOUT_RECTANGLES.headline, 'top')
  defineMaster(file, SECTION_MASTER, SLIDE_LAYOUT_RECTANGLES.sectionTitle, 'middle')
  if (screens.some(({ pageImage }) => pageImage)) defineMaster(file, IMPORTED_PAGE_MASTER, HIDDEN_TITLE_BOX, 'middle')
  for (const screen of numberScreens(screens)) {
    const slide = screen.pageImage
      ? addImportedPage(file, screen, screen.pageImage)
      : await addSlide(file, screen, screen.number)
    const notes = formatSpeakerNotes(screen)
    slide.addNotes(stripControlCharacters(screen.hasFormulas ? await formatFormulasAsText(notes) : notes))
  }
  return repairArchive((await file.write({ outputType: 'uint8array' })) as Uint8Array)
}

const toInches = ({ x, y, width, height }: PageRectangle) => ({
  x: x / POINTS_PER_INCH,
  y: y / POINTS_PER_INCH,
  w: width / POINTS_PER_INCH,
  h: height / POINTS_PER_INCH,
})

function defineMaster(file: PptxGenJS, title: string, box: PageRectangle, valign: 'top' | 'middle'): void {
  const style = { align: 'left', valign, margin: 0, fontFace: 'Georgia', color: EXPORT_COLORS.text } as const
  file.defineSlideMaster({
    title,
    objects: [{ placeholder: { options: { name: 'headline', type: 'title', ...toInches(box), ...style }, text: '' } }],
  })
}

function addImportedPage(
  file: PptxGenJS,
  { headline, altText = headline }: ExportedScreen,
  image: NonNullable<ExportedScreen['pageImage']>,
): PptxGenJS.Slide {
  const slide = file.addSlide({ masterName: IMPORTED_PAGE_MASTER })
  // The title is behind the picture, for PowerPoint's outline and for screen readers.
  slide.addText(stripControlCharacters(headline), { placeholder: 'headline', color: 'FFFFFF', fontSize: 8 })
  const box = fitPictureOnSlide(image, { x: 0, y: 0, ...SLIDE_SIZE })
  return slide.addImage({ data: image.src, altText: stripControlCharacters(altText), ...toInches(box) })
}

/** @param number the screen's running number. PowerPoint's own numbers would also count the added answers. */
async function addSlide(file: PptxGenJS, screen: ExportedScreen, number: number): Promise<PptxGenJS.Slide> {
  const { topic, headline, summary, question, hasFormulas } = screen
  const isTitle = isTitleScreen(screen)
  const sizes = chooseSlideFontSizes(screen)
  const slide = file.addSlide({ masterName: isTitle ? SECTION_MASTER : KEY_STEP_MASTER })
  const addText = (text: string | undefined, box: PageRectangle, style: PptxGenJS.TextPropsOptions) =>
    text && slide.addText(stripControlCharacters(text), { ...toInches(box), margin: 0, ...style })
  const muted = { color: EXPORT_COLORS.mutedText }
  const addProse = async (text: string | undefined, box: PageRectangle, style: PptxGenJS.TextPropsOptions) =>
    hasFormulas && text && hasFormulaMarkup(text)
      ? addTextWithFormulas(slide, [{ text: stripControlCharacters(text) }], box, style)
      : addText(text, box, style)
  const title = { placeholder: 'headline', fontSize: sizes.headline }
  if (hasFormulas && !isTitle && hasFormulaMarkup(headline))
    await addProse(headline, SLIDE_LAYOUT_RECTANGLES.headline, { ...title, fontFace: 'Georgia', valign: 'top' })
  else slide.addText(stripControlCharacters(headline), title)
  addText(topic, isTitle ? SLIDE_LAYOUT_RECTANGLES.sectionTopic : SLIDE_LAYOUT_RECTANGLES.topic, {
    ...muted,
    fontSize: sizes.topic,
  })
  await addProse(summary, SLIDE_LAYOUT_RECTANGLES.sectionSummary, { ...muted, fontSize: sizes.summary, valign: 'top' })
  await addBody(slide, screen)
  addText(String(number), SLIDE_LAYOUT_RECTANGLES.number, { ...muted, fontSize: sizes.number, align: 'right' })
  await addProse(question, SLIDE_LAYOUT_RECTANGLES.question, {
    color: EXPORT_COLORS.text,
    fontSize: sizes.question,
    bold: true,
  })
  return slide
}

const toPngUrl = (image: PaletteImage) => `data:image/png;base64,${toBase64(wrapInPng(image))}`

async function addTextWithFormulas(
  slide: PptxGenJS.Slide,
  text: readonly PptxGenJS.TextProps[],
  area: PageRectangle,
  style: PptxGenJS.TextPropsOptions,
): Promise<void> {
  for (const { box, runs, image } of await layOutTextWithFormulas(text, area, style)) {
    const options = { ...toInches(box), margin: 0, ...style }
    if (image === undefined) {
      slide.addText(runs, options)
      continue
    }
    const altText = runs.map((run) => run.text).join('')
    // The slide keeps an invisible title, for PowerPoint's outline and for screen readers.
    if (style.placeholder) slide.addText(altText, { ...options, color: 'FFFFFF', fontSize: 8 })
    slide.addImage({ data: toPngUrl(image), altText, ...toInches(box) })
  }
}

async function addBody(
  slide: PptxGenJS.Slide,
  { headline, picture, altText = headline, content = {}, hasFormulas }: ExportedScreen,
): Promise<void> {
  const { image, paragraph, list, code, choices } = content
  const hasText = Boolean(paragraph || list?.length || code || choices)
  const boxes = divideSlideBody(picture !== undefined, hasText, image !== undefined)
  const addImage = (data: string, alt: string, box: PageRectangle) =>
    slide.addImage({ data, altText: stripControlCharacters(alt), ...toInches(box) })
  if (picture) addImage(toPngUrl(picture), altText, fitPictureOnSlide(picture, boxes.figure))
  for (const { box, runs } of hasText ? layOutSlideText(content, boxes.text, hasFormulas) : []) {
    const valign = picture ? 'middle' : 'top'
    if (hasFormulas) await addTextWithFormulas(slide, runs, box, { valign })
    else slide.addText(runs, { ...toInches(box), margin: 0, valign })
  }
  if (image) addImage(image.src, image.alt, fitPictureOnSlide(image, boxes.image))
}

/**
 * Corrects three mistakes that PptxGenJS makes in the file. It names PowerPoint as the application that created the
 * file, it lists slide masters that do not exist, and it resets a paragraph's properties at every change of font.
 */
function repairArchive(archive: Uint8Array): Uint8Array<ArrayBuffer> {
  const parts = filterRecord(unzipSync(archive), (name) => !name.endsWith('/'))
  const edit = (name: string, change: (xml: string) => string) => {
    parts[name] = strToU8(change(strFromU8(parts[name] ?? new Uint8Array())))
  }
  edit('docProps/app.xml', (xml) => xml.replace(/(?<=<Application>)[^<]*/, EXPORT_AUTHOR_NAME))
  edit('[Content_Types].xml', (xml) =>
    xml.replace(/<Override [^>]*PartName="\/([^"]*)"[^>]*>/g, (entry, name: string) => (name in parts ? entry : '')),
  )
  for (const name of Object.keys(parts).filter((part) => /^ppt\/slides\/\w+\.xml$/.test(part)))
    edit(name, (xml) => xml.replace(/(?<=<\/a:r>)<a:pPr\b.*?<\/a:pPr>/g, ''))
  // The pictures are already compressed.
  const entries = Object.entries(parts).map(([name, bytes]): [string, ZippableFile] => [
    name,
    [bytes, { level: name.startsWith('ppt/media/') ? 0 : 6 }],
  ])
  return zipSync(Object.fromEntries(entries))
}
