import { type ReactElement, useState } from 'react'
import { type LectureDocument, listLectureScreens, serializeLecture } from '../../engine/lecture/lecture.ts'
import { formatCountWithSeparators } from '../../engine/text/plural.ts'
import { Dialog } from '../dialogs/Dialog.tsx'
import { LectureHtmlBuilder } from '../standalone/lectureHtml.ts'
import { captureLecture } from './captureLecture.ts'
import { type ExportChoice, ExportChoices, SpeakerNotesOption } from './ExportChoices.tsx'
import { createDocumentFormats, type ExportFormat, withoutSpeakerNotes } from './exportFormats.ts'
import { useLectureToExport } from './openLectureExport.ts'
import type { ProgressReporter } from './progressReporter.ts'
import { rasterizeForSlide, type SvgImage } from './stageImage.ts'

/** A dialog that exports the lecture that was passed to `openLectureExport`. */
export function LectureExportDialog(): ReactElement {
  const { lecture } = useLectureToExport()
  const [hasNotes, setHasNotes] = useState(true)
  return (
    <Dialog title="Export lecture">
      {lecture && (
        <ExportChoices title={lecture.title} choices={listChoices(lecture, hasNotes)}>
          <SpeakerNotesOption isOn={hasNotes} onChange={setHasNotes} />
        </ExportChoices>
      )}
    </Dialog>
  )
}

function listChoices(lecture: LectureDocument, hasNotes: boolean): readonly ExportChoice[] {
  const { title } = lecture
  async function capture<Picture>(progress: ProgressReporter, convert: (image: SvgImage) => Promise<Picture>) {
    const screens = await captureLecture(lecture, convert, progress)
    return hasNotes ? screens : withoutSpeakerNotes(screens)
  }
  const documents = createDocumentFormats(title, (progress) => capture(progress, rasterizeForSlide))
  const html: ExportFormat = {
    label: 'HTML file',
    extension: 'html',
    type: 'text/html',
    make: async (progress) => {
      const builder = new LectureHtmlBuilder()
      return [builder.build(title, await capture(progress, async ({ svg }) => builder.extractStyles(svg)))]
    },
  }
  const file: ExportFormat = {
    label: 'Lecture file',
    extension: 'json',
    type: 'application/json',
    make: async () => [serializeLecture(lecture)],
  }
  const slideCount = formatCountWithSeparators(listLectureScreens(lecture).length, 'slide')
  return [
    {
      name: 'Slides',
      hint: `${slideCount}, one for each screen`,
      formats: [documents.powerPoint, documents.pdfSlides],
    },
    { name: 'Handout', hint: 'A4 pages for printing, with lines to write on', formats: [documents.pdfHandout] },
    { name: 'Offline presentation', hint: 'A single file that presents the slides in any browser', formats: [html] },
    { name: 'Editable lecture', hint: 'Opens in Clusterscope, and always includes the speaker notes', formats: [file] },
  ]
}
