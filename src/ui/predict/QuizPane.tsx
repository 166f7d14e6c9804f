import { ArrowRight } from 'lucide-react'
import { useEffect, useRef } from 'react'
import { poseQuestion } from '../../store/predict/answers.ts'
import { CHOICE_LETTERS } from '../../store/predict/asking.ts'
import { Button } from '../Button.tsx'
import { Cover } from '../Cover.tsx'
import { AskedCode } from './AskedCode.tsx'
import { Choices } from './Choices.tsx'
import styles from './Quiz.module.css'
import { Results } from './Results.tsx'
import { Series } from './Series.tsx'
import type { Quiz } from './useQuiz.ts'
import { Verdict } from './Verdict.tsx'

/** Replaces the sidebar, whose panes would reveal later steps of the run. */
export function QuizPane({ quiz, title }: { quiz: Quiz; title: string }) {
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
      <Series quiz={quiz} />
      <div className={styles.body} ref={body} tabIndex={-1}>
        <Verdict quiz={quiz} />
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
        {isOpen && <Choices quiz={quiz} />}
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
      <AskedCode quiz={quiz} />
      {isOpen || answers.length === 0 ? (
        <Cover className={styles.cover}>Details are hidden while you predict</Cover>
      ) : (
        <Results quiz={quiz} title={title} />
      )}
    </>
  )
}
