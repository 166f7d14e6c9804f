import type { ElementSize } from '../../ui/hooks/useElementSize.ts'
import type { StudentPage } from '../pdf/studentPage.ts'
import type { PaletteImage } from './paletteImage.ts'
import type { SlideContent } from './slideContent.ts'

/** A range of characters in a string. `end` is the index after its last character. */
export type TextRange = readonly [start: number, end: number]

/** The content of one slide, which every export format receives. The title slide of a section has no `picture`. */
export interface ExportedScreen<Picture = PaletteImage> {
  /** The line above the headline, such as "Chord · Joining the ring". */
  readonly topic: string
  readonly headline: string
  /** The highlighted parts of the headline, in order. */
  readonly highlights?: readonly TextRange[]
  /** The sentence below a section's title. */
  readonly summary?: string
  readonly question?: string
  readonly notes?: string
  /** Whether `$…$` is a formula, except in the topic line and in the title of a section. */
  readonly hasFormulas?: boolean | undefined
  readonly picture?: Picture
  readonly altText?: string
  /** Only for PowerPoint. The picture then omits these parts, and a text screen has no picture. */
  readonly content?: SlideContent | undefined
  /** Whether the export has added this slide, to show the answer to the slide before it. */
  readonly isAddedAnswer?: boolean
  /** Only for the PDF formats. The page of the lecturer's PDF that fills the slide. */
  readonly pdfPage?: StudentPage
  /** For the other formats. A picture of that page, whose `src` is a `data:` URL of a PNG or JPEG image. */
  readonly pageImage?: ElementSize & { readonly src: string }
}

/** The kind of file that receives the screens. */
export type ExportTarget = 'powerPoint' | 'pdf' | 'html'

export const isTitleScreen = ({ picture, content, pdfPage, pageImage }: ExportedScreen<unknown>): boolean =>
  (picture ?? content ?? pdfPage ?? pageImage) === undefined

/** Gives each slide the number that its screen has in the app. An added answer has the number of its question. */
export function numberScreens<Picture>(
  screens: readonly ExportedScreen<Picture>[],
): (ExportedScreen<Picture> & { readonly number: number })[] {
  let number = 0
  return screens.map((screen) => ({ ...screen, number: screen.isAddedAnswer ? number : ++number }))
}

/** The name of the author and of the application in the metadata of exported files. */
export const EXPORT_AUTHOR_NAME = 'Clusterscope'

/** Returns the largest size that fits in the box and keeps the aspect ratio. */
export function scaleToFit({ width, height }: ElementSize, box: ElementSize): ElementSize {
  const scale = Math.min(box.width / width, box.height / height)
  return { width: width * scale, height: height * scale }
}

/** Repeats the question in the speaker notes, because the notes may answer it. Returns "" if there are no notes. */
export const formatSpeakerNotes = ({ question, notes }: ExportedScreen<unknown>): string =>
  notes ? [question, notes].filter(Boolean).join(' ') : ''
