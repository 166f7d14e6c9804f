import { type LectureDocument, listLectureScreens } from '../../engine/lecture/lecture.ts'
import type { LectureKeyStep } from '../../engine/lecture/lectureKeyStep.ts'
import { openScreenCaptureIframe } from '../export/captureFrame.ts'
import type { CapturedScreen } from '../export/captureScreen.ts'

/** The ID of the stop that sums up a chapter. */
const SUMMARY_STOP_ID = 'summary'

/** @param path the ID of a stop and the number of one of its screens, such as `a-ring/2`. */
export const findScreenOfChapter = (chapter: LectureDocument, path: string) =>
  listLectureScreens(chapter).find(
    ({ section, stop = -1, keyStep = 0 }) => `${chapter.sections[section]?.stops[stop]?.id}/${keyStep + 1}` === path,
  )

export const findSummaryOfChapter = ({ sections }: LectureDocument): LectureKeyStep | undefined =>
  sections.flatMap(({ stops }) => stops).find(({ id }) => id === SUMMARY_STOP_ID)?.beats[0]

/** Draws the screens' figures as the slide export does, so they look the same on every device and in both themes. */
export async function captureChapterFigures(
  chapter: LectureDocument,
  paths: readonly string[],
  signal: AbortSignal,
): Promise<CapturedScreen[]> {
  const frame = openScreenCaptureIframe()
  signal.addEventListener('abort', frame.close)
  try {
    const figures: CapturedScreen[] = []
    for (const screen of paths.flatMap((path) => findScreenOfChapter(chapter, path) ?? []))
      figures.push(await frame.capture(chapter, screen))
    return figures
  } finally {
    frame.close()
  }
}
