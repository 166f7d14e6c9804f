import type { ElementSize } from '../../ui/hooks/useElementSize.ts'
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
  /** Only for PowerPoint. Replaces the figure on the slide that is added for the answer. */
  readonly answerFigure?: { readonly picture: Picture; readonly altText: string }
}

export const isTitleScreen = ({ picture, content }: ExportedScreen<unknown>): boolean =>
  picture === undefined && content === undefined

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
