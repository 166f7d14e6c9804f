import { type LectureDocument, listLectureScreens, type StopKind } from '../../engine/lecture/lecture.ts'
import { sentenceToText } from '../../engine/record/stepNote.ts'
import { changeOutsideFormulas } from '../../narration/story/formulaMarkup.ts'
import { parseKeyStepHeadline } from '../../narration/story/keyStepClaims.ts'
import { listSolutionNotes } from '../lecture/activity/solutionNotes.ts'
import { findKeyStepOfScreen, formatLectureBreadcrumb } from '../lecture/lectureScreens.ts'
import { findLectureStopOfScreen } from '../lecture/lectureStore.ts'
import { openScreenCaptureIframe } from './captureFrame.ts'
import type { ExportedScreen } from './exportedScreen.ts'
import { createPracticeSlide } from './practiceSlide.ts'
import type { ProgressReporter } from './progressReporter.ts'
import { readSlideContent } from './slideContent.ts'
import type { SvgImage } from './stageImage.ts'

/** The form of a stop's slides in a format that keeps text editable. */
const SLIDE_FORMS: Record<StopKind, 'picture' | 'text' | 'problem'> = {
  run: 'picture',
  page: 'picture',
  text: 'text',
  practice: 'problem',
  pdf: 'picture',
}

/**
 * Captures every screen of a lecture.
 *
 * @param convert turns each picture into the form that the file needs, so that only one large SVG image is in memory.
 * @param separatesText whether paragraphs, lists, choices and images stay out of the pictures.
 */
export async function captureLecture<Picture>(
  lecture: LectureDocument,
  convert: (image: SvgImage) => Promise<Picture>,
  progress: ProgressReporter,
  separatesText = false,
): Promise<ExportedScreen<Picture>[]> {
  const screens = listLectureScreens(lecture)
  if (screens.length === 0) throw new Error('this lecture has no screens. Add a stop, or include an optional stop.')
  const exported: ExportedScreen<Picture>[] = []
  const frame = openScreenCaptureIframe()
  try {
    for (const [i, screen] of screens.entries()) {
      await progress.report(i / screens.length)
      const topic = formatLectureBreadcrumb(lecture, screen)
      const keyStep = findKeyStepOfScreen(lecture, screen)
      if (keyStep === undefined) {
        const { title = '', summary } = lecture.sections[screen.section] ?? {}
        exported.push({ topic, headline: title, summary })
        continue
      }
      const { question } = keyStep
      const notes = [keyStep.notes, ...listSolutionNotes(keyStep)].filter(Boolean).join(' ') || undefined
      const fail = (error: Error): never => {
        throw new Error(`screen ${i + 1} (“${topic}”) could not be drawn: ${error.message}`)
      }
      const stop = findLectureStopOfScreen(lecture, screen)
      const claim = changeOutsideFormulas(keyStep.claim, lecture.formulas, (text) =>
        sentenceToText(parseKeyStepHeadline(text, [])),
      )
      const form = separatesText && stop ? SLIDE_FORMS[stop.kind] : 'picture'
      if (form === 'problem' && stop?.practice !== undefined) {
        const slide = await progress.unlessCanceled(
          createPracticeSlide(stop.practice, keyStep.at, claim, convert).catch(fail),
        )
        exported.push({ topic, question, notes, ...slide })
        continue
      }
      const content = separatesText
        ? await progress.unlessCanceled(readSlideContent(lecture, screen).catch(fail))
        : undefined
      if (form === 'text') {
        exported.push({ topic, headline: claim, question, notes, content: content ?? {} })
        continue
      }
      const captured = frame.capture(lecture, screen, content === undefined).catch(fail)
      const { headline, highlights, picture, altText } = await progress.unlessCanceled(captured)
      exported.push({ topic, headline, highlights, question, notes, picture: await convert(picture), altText, content })
    }
  } finally {
    frame.close()
  }
  return lecture.formulas ? exported.map((screen) => ({ ...screen, hasFormulas: true })) : exported
}
