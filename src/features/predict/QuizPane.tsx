import { ArrowRight } from 'lucide-react'
import { useEffect, useRef } from 'react'
import { formatStepNumber } from '../../scene/stepNumber.ts'
import { Button } from '../../ui/controls/Button.tsx'
import { HiddenAnswerPlaceholder } from '../../ui/controls/HiddenAnswerPlaceholder.tsx'
import { downloadFile } from '../../ui/dom/download.ts'
import { Table } from '../../ui/table/Table.tsx'
import { askQuizQuestion, setQuizAnswers } from './answerStore.ts'
import { formatQuizAnswersAsCsv } from './answers.ts'
import { ExitPredictModeButton } from './ExitPredictModeButton.tsx'
import styles from './Quiz.module.css'
import { QuizChoiceList } from './QuizChoiceList.tsx'
import { QuizFeedback } from './QuizFeedback.tsx'
import { QuizPseudocode } from './QuizPseudocode.tsx'
import { QUIZ_CHOICE_LETTERS } from './quizControls.ts'
import type { QuizState } from './useQuiz.ts'
import { useQuizTextWriter } from './useQuizTextWriter.ts'

function QuizResults({ quiz: { answers, steps, context }, title }: { quiz: QuizState; title: string }) {
  const write = useQuizTextWriter()
  const save = () => downloadFile('predictions.csv', 'text/csv', formatQuizAnswersAsCsv(title, answers, context))
  const startOver = () => {
    setQuizAnswers(context.recording, [])
    if (steps[0] !== undefined) askQuizQuestion(context.recording, steps[0])
  }
  return (
    <div className={styles.results}>
      <Table aria-label="Your answers" titles={['Step', 'Your answer', 'Correct answer']}>
        {answers.map(({ question, choice }) => (
          <tr key={question.step}>
            <td>{formatStepNumber(context.recording, question.step)}</td>
            <td className={choice.isRight ? undefined : styles.wrong}>
              {choice.isRight ? '✓' : '✕'} {write(choice.label)}
            </td>
            <td>{write(question.right.label)}</td>
          </tr>
        ))}
      </Table>
      <div className={styles.actions}>
        <Button onClick={save}>Save results</Button>
        <Button weight="quiet" onClick={startOver}>
          Start over
        </Button>
      </div>
    </div>
  )
}

/** Shows the quiz in the side panel, because the usual panes would reveal later steps of the run. */
export function QuizPane({ quiz, title }: { quiz: QuizState; title: string }) {
  const { question, guess, choices, isNarrowed, isOpen, isPosed, answers, goToNextQuestion, context } = quiz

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
              Next question <ArrowRight size={16} />
            </Button>
          )}
          {question && guess && (
            <Button onClick={() => askQuizQuestion(context.recording, question.step)}>Replay this step</Button>
          )}
          {isOpen && question && question.choices.length > QUIZ_CHOICE_LETTERS.length && (
            <Button weight="quiet" onClick={() => quiz.setNarrowed(!isNarrowed)}>
              {isNarrowed ? 'Show all answers' : 'Show only three choices'}
            </Button>
          )}
        </div>
      </div>
      <QuizPseudocode quiz={quiz} />
      {isOpen || answers.length === 0 ? (
        <HiddenAnswerPlaceholder className={styles.cover}>Details are hidden while you predict</HiddenAnswerPlaceholder>
      ) : (
        <QuizResults quiz={quiz} title={title} />
      )}
    </>
  )
}

/** Shows the score and a button for each question. */
function QuizProgress({ quiz: { steps, answers, question, context } }: { quiz: QuizState }) {
  const points = answers.filter(({ choice }) => choice.isRight).length
  return (
    <div className={styles.series}>
      <div className={styles.head}>
        <h2>Predict</h2>
        {answers.length > 0 && (
          <p data-testid="score">
            {answers.length === steps.length && 'Final score: '}
            <b>{points}</b> of {answers.length} correct
          </p>
        )}
        <ExitPredictModeButton />
      </div>
      <div className={styles.steps} role="group" aria-label="Questions">
        {steps.map((step, i) => {
          const given = answers.find((answer) => answer.question.step === step)?.choice
          const state = given === undefined ? 'open' : given.isRight ? 'right' : 'wrong'
          return (
            <button
              type="button"
              key={step}
              data-state={state}
              aria-current={step === question?.step}
              aria-label={`Question ${i + 1}: ${{ open: 'not answered', right: 'correct', wrong: 'incorrect' }[state]}`}
              onClick={() => askQuizQuestion(context.recording, step)}
            >
              {{ open: i + 1, right: '✓', wrong: '✕' }[state]}
            </button>
          )
        })}
      </div>
    </div>
  )
}
