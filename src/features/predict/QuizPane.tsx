import { ArrowRight } from 'lucide-react'
import { useEffect, useRef } from 'react'
import { Button } from '../../ui/controls/Button.tsx'
import { SpoilerCover } from '../../ui/controls/SpoilerCover.tsx'
import { poseQuestion } from './answerStore.ts'
import styles from './Quiz.module.css'
import { QuizChoiceList } from './QuizChoiceList.tsx'
import { QuizCode } from './QuizCode.tsx'
import { QuizFeedback } from './QuizFeedback.tsx'
import { QuizProgress } from './QuizProgress.tsx'
import { QuizResults } from './QuizResults.tsx'
import { CHOICE_LETTERS } from './quizControls.ts'
import type { QuizState } from './useQuiz.ts'

/** Replaces the sidebar, whose panes would reveal later steps of the run. */
export function QuizPane({ quiz, title }: { quiz: QuizState; title: string }) {
  const { question, guess, choices, isNarrowed, isPosed, answers, goToNextQuestion, context } = quiz
  const isOpen = question !== undefined && guess === undefined
  const body = useRef<HTMLDivElement>(null)
  // The clicked button was unmounted, so move the focus to the pane.
  useEffect(() => {
    if (!isPosed || document.activeElement !== document.body) return
    const first = isOpen ? body.current : body.current?.querySelector('button')
    first?.focus({ preventScroll: true })
  }, [isOpen, isPosed])
  return (
    <>
      <QuizProgress quiz={quiz} />
      <div className={styles.body} ref={body} tabIndex={-1}>
        <QuizFeedback quiz={quiz} />
        {question === undefined && (
          <p>
            {goToNextQuestion
              ? 'Predict what the next step will do. The simulation then shows whether you were right.'
              : 'There are no more questions in this run.'}
          </p>
        )}
        {isOpen && choices.some(({ figureSelector }) => figureSelector) && (
          <p>Click your answer in the figure, or choose it below.</p>
        )}
        {isOpen && <QuizChoiceList quiz={quiz} />}
        <div className={styles.actions}>
          {goToNextQuestion && (
            <Button
              key={String(isOpen)}
              weight={isOpen ? 'quiet' : 'solid'}
              title="Next question (N)"
              onClick={goToNextQuestion}
            >
              Next question <ArrowRight size={16} aria-hidden="true" />
            </Button>
          )}
          {question && guess && (
            <Button onClick={() => poseQuestion(context.recording, question.step)}>Replay this step</Button>
          )}
          {isOpen && question.choices.length > CHOICE_LETTERS.length && (
            <Button weight="quiet" onClick={() => quiz.setNarrowed(!isNarrowed)}>
              {isNarrowed ? 'Show all answers' : 'Show only three choices'}
            </Button>
          )}
        </div>
      </div>
      <QuizCode quiz={quiz} />
      {isOpen || answers.length === 0 ? (
        <SpoilerCover className={styles.cover}>Details are hidden while you predict</SpoilerCover>
      ) : (
        <QuizResults quiz={quiz} title={title} />
      )}
    </>
  )
}
