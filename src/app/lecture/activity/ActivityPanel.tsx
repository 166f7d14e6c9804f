import { useEffect, useRef } from 'react'
import { useCurrentLectureStopStore } from '../../../store/presentedStop.ts'
import { createFitContentRef } from '../../../ui/dom/fitContent.ts'
import { findKeyStepOfScreen } from '../lectureScreens.ts'
import { findLectureStopOfScreen, useLecture } from '../lectureStore.ts'
import { ScreenBody } from '../ScreenBody.tsx'
import text from '../TextScreenPage.module.css'
import styles from './ActivityPanel.module.css'
import { LectureTaskPanel } from './LectureTaskPanel.tsx'
import { QuestionPanel } from './QuestionPanel.tsx'
import { findQuestionOfScreen } from './questionState.ts'

const fitText = createFitContentRef(['medium', 'small'])

/** The text, question or task of a lecture's screen, beside its run or page. */
export function ActivityPanel() {
  const { lecture, screen } = useLecture()
  const keyStep = useCurrentLectureStopStore((stop) => stop.task)
  const stop = lecture && screen && findLectureStopOfScreen(lecture, screen)
  const question = lecture && screen && findQuestionOfScreen(lecture, screen)
  const { kind = 'plain', body } = (lecture && screen && findKeyStepOfScreen(lecture, screen)) ?? {}
  // A task's panel appears only when its run has loaded.
  const label = {
    plain: 'Text',
    question: 'Question',
    answer: 'Question',
    task: keyStep ? 'Task' : 'Text',
    problem: 'Text',
  }[kind]
  const panel = useRef<HTMLElement>(null)
  // On a phone, the page scrolls together with the panel, and each new screen starts with its figure.
  // biome-ignore lint/correctness/useExhaustiveDependencies: scrolls whenever the screen changes
  useEffect(() => {
    panel.current?.parentElement?.scrollTo(0, 0)
  }, [screen])
  return (
    <aside
      ref={panel}
      className={styles.activity}
      aria-label={label}
      data-activity={question?.isAnswerScreen === false ? 'question' : keyStep ? 'task' : ''}
      data-has-code={keyStep?.task.functions !== undefined}
    >
      <div>
        {body && (
          <div
            ref={fitText}
            className={`${text.content} ${text.beside}`}
            role="group"
            aria-label="Content"
            // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll a long text
            tabIndex={0}
          >
            <ScreenBody body={body} />
          </div>
        )}
        {question && <QuestionPanel question={question} />}
        {keyStep && stop?.beats.includes(keyStep) && (
          <LectureTaskPanel key={keyStep.claim} stop={stop} keyStep={keyStep} task={keyStep.task} />
        )}
      </div>
    </aside>
  )
}
