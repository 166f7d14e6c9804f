import type { PageRoute } from '../../store/view.ts'
import { TextWithFormulas } from '../../ui/formula/TextWithFormulas.tsx'
import { useTimelineKeyboardShortcuts } from '../../ui/page/useTimelineKeyboardShortcuts.ts'
import { PresenterFooter } from '../presenter/PresenterFooter.tsx'
import frame from '../presenter/PresenterFrame.module.css'
import { findLectureStopOfScreen, stepThroughLecture } from './lectureStore.ts'
import { PdfScreenPage } from './PdfScreenPage.tsx'
import styles from './SectionTitlePage.module.css'
import { TextScreenPage } from './TextScreenPage.tsx'

/** A longer list of stops is split into two columns. */
const MAX_STOPS_IN_ONE_COLUMN = 10

/** A title screen has nothing to play, so Space continues the lecture. */
const STEP_HANDLERS = { play: () => stepThroughLecture(1) }

/** The title screen of a section. It tells the class the topic and the stops that follow. A text screen and a PDF page share its route. */
export function SectionTitlePage({ page }: { page: Extract<PageRoute, { kind: 'section' }> }) {
  useTimelineKeyboardShortcuts(STEP_HANDLERS)
  const { lecture, screen } = page
  const stop = findLectureStopOfScreen(lecture, screen)
  if (stop?.kind === 'pdf') return <PdfScreenPage lecture={lecture} stop={stop} />
  if (screen.stop !== undefined) return <TextScreenPage lecture={lecture} screen={screen} />
  const section = lecture.sections[screen.section]
  const presented = lecture.sections.filter((other) => other === section || other.stops.some((stop) => !stop.optional))
  if (section === undefined) return null
  const stops = section.stops.filter(({ optional, kind }) => !optional && kind !== 'pdf')
  return (
    <main className={frame.frame} tabIndex={-1} data-ready="true" data-projected data-section={screen.section}>
      <p className={frame.topic} data-topic-line>
        {[lecture.title, lecture.summary].filter(Boolean).join(' · ')}
      </p>
      <div className={frame.content}>
        <div className={styles.page}>
          <div>
            <p className={styles.number}>
              Section {presented.indexOf(section) + 1} of {presented.length}
            </p>
            <h1>{section.title}</h1>
            {section.summary && (
              <p className={styles.summary}>
                <TextWithFormulas text={section.summary} />
              </p>
            )}
          </div>
          <ol aria-label="Topics of this section" data-long={stops.length > MAX_STOPS_IN_ONE_COLUMN}>
            {stops.map(({ title }, i) => (
              <li key={i}>{title}</li>
            ))}
          </ol>
        </div>
      </div>
      <PresenterFooter />
    </main>
  )
}
