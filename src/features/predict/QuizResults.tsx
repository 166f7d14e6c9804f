import { formatStepNumber } from '../../scene/stepNumber.ts'
import { Button } from '../../ui/controls/Button.tsx'
import { downloadFile } from '../../ui/dom/download.ts'
import { poseQuestion, setQuizAnswers } from './answerStore.ts'
import { formatAnswersCsv } from './answers.ts'
import styles from './Quiz.module.css'
import type { QuizState } from './useQuiz.ts'

/** Spreadsheets recognize a CSV file as UTF-8 only if it starts with a byte order mark. */
const BYTE_ORDER_MARK = '\uFEFF'

export function QuizResults({ quiz: { answers, steps, context }, title }: { quiz: QuizState; title: string }) {
  const save = () =>
    downloadFile('predictions.csv', 'text/csv', BYTE_ORDER_MARK, formatAnswersCsv(title, answers, context))
  const startOver = () => {
    setQuizAnswers(context.recording, [])
    if (steps[0] !== undefined) poseQuestion(context.recording, steps[0])
  }
  return (
    <div className={styles.results}>
      <table aria-label="Your answers">
        <thead>
          <tr>
            <th>Step</th>
            <th>Your answer</th>
            <th>Correct answer</th>
          </tr>
        </thead>
        <tbody>
          {answers.map(({ question, choice }) => (
            <tr key={question.step}>
              <td>{formatStepNumber(context.recording, question.step)}</td>
              <td className={choice.isRight ? undefined : styles.wrong}>
                {choice.isRight ? '✓' : '✕'} {choice.label}
              </td>
              <td>{question.right.label}</td>
            </tr>
          ))}
        </tbody>
      </table>
      <div className={styles.actions}>
        <Button onClick={save}>Save results</Button>
        <Button weight="quiet" onClick={startOver}>
          Start over
        </Button>
      </div>
    </div>
  )
}
