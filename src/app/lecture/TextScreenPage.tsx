import type { LectureDocument, LectureScreen } from '../../engine/lecture/lecture.ts'
import { parseKeyStepHeadline } from '../../narration/story/keyStepClaims.ts'
import { useIsStudying } from '../../store/presentedStop.ts'
import { Narration } from '../../ui/narration/Narration.tsx'
import { QuestionPanel } from './activity/QuestionPanel.tsx'
import { findQuestionOfScreen } from './activity/questionState.ts'
import { LectureNavigationBar } from './LectureNavigationBar.tsx'
import { findKeyStepOfScreen, formatLectureBreadcrumb } from './lectureScreens.ts'
import { ScreenContent } from './ScreenContent.tsx'
import styles from './TextScreenPage.module.css'
import { useShownPart } from './useShownPart.ts'

/** A screen of a lecture that has no figure: a headline with a list, code, an image or the choices of a question. */
export function TextScreenPage({ lecture, screen }: { lecture: LectureDocument; screen: LectureScreen }) {
  const claim = findKeyStepOfScreen(lecture, screen)?.claim ?? ''
  const part = useShownPart(lecture, screen)
  const question = findQuestionOfScreen(lecture, screen)
  const isStudying = useIsStudying()
  return (
    <main className={styles.page} tabIndex={-1} data-ready="true" data-text-screen>
      <div className={styles.sheet}>
        <h1 data-topic-line>{formatLectureBreadcrumb(lecture, screen)}</h1>
        <div className={styles.headline}>
          <Narration sentence={parseKeyStepHeadline(claim, [])} toneOf={() => 'plain'} keepsLongWords />
        </div>
        <ScreenContent part={part}>
          {question && part?.hasActivity && (
            <div className={styles.question}>
              <QuestionPanel question={question} hasExplanations={part.hasExplanations} />
            </div>
          )}
        </ScreenContent>
      </div>
      {!isStudying && <LectureNavigationBar />}
    </main>
  )
}
