import PptxGenJS from 'pptxgenjs'
import { stripControlCharacters } from '../../ui/dom/xml.ts'
import { type ExportedKeyStep, scaleToFit } from './keyStepPage.ts'

/** The slide size in inches, the unit that the library uses. */
const SLIDE = { width: 13.333, height: 7.5 } as const
const MARGIN = 0.5
const CLAIM_HEIGHT = 1.15
const QUESTION_HEIGHT = 0.6

/**
 * Creates a PowerPoint file with one slide per key step: the headline as the title, the image, the question and the
 * speaker notes.
 */
export async function createSlideDeck(
  title: string,
  pages: readonly ExportedKeyStep[],
): Promise<Uint8Array<ArrayBuffer>> {
  const file = new PptxGenJS()
  file.title = stripControlCharacters(title)
  file.layout = 'LAYOUT_WIDE'
  const width = SLIDE.width - 2 * MARGIN
  file.defineSlideMaster({
    title: 'Key step',
    objects: [
      {
        placeholder: {
          options: {
            name: 'claim',
            type: 'title',
            x: MARGIN,
            y: 0.3,
            w: width,
            h: CLAIM_HEIGHT,
            align: 'left',
            valign: 'middle',
            fontFace: 'Georgia',
            fontSize: 28,
            color: '12161D',
          },
          text: '',
        },
      },
    ],
  })
  const top = 0.3 + CLAIM_HEIGHT + 0.1
  const bottom = SLIDE.height - 0.2 - QUESTION_HEIGHT
  for (const { claim, question, notes, picture } of pages) {
    const slide = file.addSlide({ masterName: 'Key step' })
    slide.addText(stripControlCharacters(claim), { placeholder: 'claim' })
    const size = scaleToFit(picture, { width, height: bottom - top })
    slide.addImage({
      data: `data:image/png;base64,${base64(picture.png)}`,
      altText: stripControlCharacters(claim),
      x: (SLIDE.width - size.width) / 2,
      y: top,
      w: size.width,
      h: size.height,
    })
    if (question !== undefined)
      slide.addText(stripControlCharacters(question), {
        x: MARGIN,
        y: bottom,
        w: width,
        h: QUESTION_HEIGHT,
        valign: 'middle',
        bold: true,
        fontSize: 20,
        color: '12161D',
      })
    // Repeat the question in the speaker notes, because the notes may answer it.
    const noteParts = [question, notes].filter((text) => text !== undefined)
    if (noteParts.length > 0) slide.addNotes(stripControlCharacters(noteParts.join(' ')))
  }
  return (await file.write({ outputType: 'uint8array' })) as Uint8Array<ArrayBuffer>
}

function base64(bytes: Uint8Array): string {
  let text = ''
  for (let i = 0; i < bytes.length; i += 8192) text += String.fromCharCode(...bytes.subarray(i, i + 8192))
  return btoa(text)
}
