import { toBase64 } from '@exodus/bytes/base64.js'
import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate'
import PptxGenJS from 'pptxgenjs'
import { filterRecord } from '../../engine/text/collections.ts'
import { hasFormulaMarkup } from '../../narration/story/formulaMarkup.ts'
import { stripControlCharacters } from '../../ui/dom/xml.ts'
import { formatFormulasAsText } from './captureFormulas.ts'
import { EXPORT_AUTHOR_NAME, type ExportedScreen, formatSpeakerNotes, isTitleScreen } from './exportedScreen.ts'
import { encodePalettePng, type PaletteImage } from './paletteImage.ts'
import { layOutTextWithFormulas } from './slideFormulas.ts'
import {
  chooseSlideFontSizes,
  divideSlideBody,
  EXPORT_COLORS,
  fitPictureOnSlide,
  type PageRectangle,
  SLIDE_LAYOUT_RECTANGLES,
} from './slideLayout.ts'
import { formatSlideText } from './slideText.ts'

const POINTS_PER_INCH = 72
const KEY_STEP_MASTER = 'Key step'
const SECTION_MASTER = 'Section title'

/**
 * Creates a PowerPoint file with one slide for each screen, and one more for an answer that has no screen. All text
 * stays editable, except inside the figures and in paragraphs with a formula such as a fraction.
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
  for (const [i, screen] of screens.entries()) {
    const { content } = screen
    await addSlide(file, screen, i + 1)
    if (content?.answer !== 'next') continue
    const answered = { ...content, ...content.answerText, answer: 'shown' } as const
    await addSlide(file, { ...screen, ...screen.answerFigure, content: answered }, i + 1)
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

/** @param number the screen's running number. PowerPoint's own numbers would also count the added answers. */
async function addSlide(file: PptxGenJS, screen: ExportedScreen, number: number): Promise<void> {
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
  const notes = formatSpeakerNotes(screen)
  slide.addNotes(stripControlCharacters(hasFormulas ? await formatFormulasAsText(notes) : notes))
}

const toPngUrl = (image: PaletteImage) => `data:image/png;base64,${toBase64(encodePalettePng(image))}`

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
  if (hasText) {
    const runs = formatSlideText(content, boxes.text, hasFormulas)
    const valign = picture ? 'middle' : 'top'
    if (hasFormulas) await addTextWithFormulas(slide, runs, boxes.text, { valign })
    else slide.addText(runs, { ...toInches(boxes.text), margin: 0, valign })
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
  return zipSync(parts)
}
