import type { ExportedScreen, ExportTarget } from './exportedScreen.ts'
import { rasterizeText } from './pdf/rasterizeText.ts'
import type { ProgressReporter } from './progressReporter.ts'
import { encodePng, type SvgImage } from './stageImage.ts'

/** A kind of file that an export dialog offers. */
export interface ExportFormat {
  readonly label: string
  readonly extension: string
  readonly type: string
  /** A suffix for the file name, such as "handout". It distinguishes two formats that have the same extension. */
  readonly nameSuffix?: string
  /** The whole name of the file, if it must not be derived from the title. */
  readonly fileName?: string
  /** Returns the file's content, or undefined if the browser's print dialog saves the file. */
  make: (progress: ProgressReporter) => Promise<readonly BlobPart[] | undefined>
}

/** Names a file that contains speaker notes, so that nobody hands it out by mistake. */
export const nameForNotes = (hasNotes: boolean, format: ExportFormat): ExportFormat =>
  hasNotes ? { ...format, nameSuffix: [format.nameSuffix, 'with-notes'].filter(Boolean).join('-') } : format

type ScreenCapturer = (progress: ProgressReporter, target: ExportTarget) => Promise<readonly ExportedScreen[]>

/** Returns the formats that turn screens into slides or pages. Their libraries are large, so they load on demand. */
export function createSlideAndHandoutFormats(
  title: string,
  capture: ScreenCapturer,
  hasNotes = false,
): Record<'powerPoint' | 'pdfSlides' | 'pdfHandout', ExportFormat> {
  const pdf = { extension: 'pdf', type: 'application/pdf' }
  return {
    powerPoint: nameForNotes(hasNotes, {
      label: 'PowerPoint',
      extension: 'pptx',
      type: 'application/vnd.openxmlformats-officedocument.presentationml.presentation',
      make: async (progress) => {
        const { createSlideDeck } = await import('./slides.ts')
        return [await createSlideDeck(title, keepSpeakerNotesIf(hasNotes, await capture(progress, 'powerPoint')))]
      },
    }),
    pdfSlides: nameForNotes(hasNotes, {
      ...pdf,
      label: 'PDF slides',
      make: async (progress) => {
        const { createSlidesPdf } = await import('./pdf/slidesPdf.ts')
        return [
          await createSlidesPdf(title, keepSpeakerNotesIf(hasNotes, await capture(progress, 'pdf')), rasterizeText),
        ]
      },
    }),
    pdfHandout: nameForNotes(hasNotes, {
      ...pdf,
      label: 'PDF handout',
      nameSuffix: 'handout',
      make: async (progress) => {
        const { createHandoutPdf } = await import('./pdf/handoutPdf.ts')
        return [
          await createHandoutPdf(title, keepSpeakerNotesIf(hasNotes, await capture(progress, 'pdf')), rasterizeText),
        ]
      },
    }),
  }
}

/** Returns the SVG and PNG formats for one image. */
export function createImageFormats(capture: () => Promise<SvgImage>): readonly ExportFormat[] {
  return [
    { label: 'SVG', extension: 'svg', type: 'image/svg+xml', make: async () => [(await capture()).svg] },
    { label: 'PNG', extension: 'png', type: 'image/png', make: async () => [await encodePng(await capture())] },
  ]
}

const keepSpeakerNotesIf = <Picture>(
  hasNotes: boolean,
  screens: readonly ExportedScreen<Picture>[],
): readonly ExportedScreen<Picture>[] =>
  hasNotes ? screens : screens.map((screen) => ({ ...screen, notes: undefined }))
