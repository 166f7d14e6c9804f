import type { LectureDocument, LectureScreen } from '../../engine/lecture/lecture.ts'
import { parseKeyStepHeadline } from '../../narration/story/keyStepClaims.ts'
import { useIsStudying } from '../../store/presentedStop.ts'
import { Narration } from '../../ui/narration/Narration.tsx'
import { QuestionPanel } from './activity/QuestionPanel.tsx'
import { findQuestionOfScreen } from './activity/questionState.ts'
import { LectureNavigationBar } from './LectureNavigationBar.tsx'
import { findKeyStepOfScreen, formatLectureBreadcrumb } from './lectureScreens.ts'
import { ScreenBody } from './ScreenBody.tsx'
import styles from './TextScreenPage.module.css'

/** A screen of a lecture that has no figure: a headline with a list, code, an image or the choices of a question. */
export function TextScreenPage({ lecture, screen }: { lecture: LectureDocument; screen: LectureScreen }) {
  const { claim = '', body } = findKeyStepOfScreen(lecture, screen) ?? {}
  const question = findQuestionOfScreen(lecture, screen)
  const isStudying = useIsStudying()
  return (
    <main className={styles.page} tabIndex={-1} data-ready="true" data-text-screen>
      <div className={styles.sheet}>
        <h1 data-topic-line>{formatLectureBreadcrumb(lecture, screen)}</h1>
        <div className={styles.headline}>
          <Narration sentence={parseKeyStepHeadline(claim, [])} toneOf={() => 'plain'} />
        </div>
        {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll a long text */}
        <div className={styles.content} role="group" aria-label="Content" tabIndex={0}>
          {body && <ScreenBody body={body} />}
          {question && (
            <div className={styles.question}>
              <QuestionPanel question={question} />
            </div>
          )}
        </div>
      </div>
      {!isStudying && <LectureNavigationBar />}
    </main>
  )
}
