import { useEffect, useRef } from 'react'
import { useCurrentLectureStopStore } from '../../../store/presentedStop.ts'
import { findLectureStopOfScreen, useLecture } from '../lectureStore.ts'
import styles from './ActivityPanel.module.css'
import { LectureTaskPanel } from './LectureTaskPanel.tsx'
import { QuestionPanel } from './QuestionPanel.tsx'
import { findQuestionOfScreen } from './questionState.ts'

/** The question or task of a lecture's screen, beside its run or page. */
export function ActivityPanel() {
  const { lecture, screen } = useLecture()
  const keyStep = useCurrentLectureStopStore((stop) => stop.task)
  const stop = lecture && screen && findLectureStopOfScreen(lecture, screen)
  const question = lecture && screen && findQuestionOfScreen(lecture, screen)
  return (
    <aside
      className={styles.activity}
      aria-label={question ? 'Question' : 'Task'}
      data-activity={question?.isAnswerScreen === false ? 'question' : ''}
    >
      <div>
        {question && <QuestionPanel question={question} />}
        {keyStep?.task && stop?.beats.includes(keyStep) && (
          <LectureTaskPanel key={keyStep.claim} stop={stop} keyStep={keyStep} task={keyStep.task} />
        )}
      </div>
    </aside>
  )
}
