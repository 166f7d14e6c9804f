import type { ItemGrade } from '../../../assignments/grades.ts'
import { TextWithFormulas } from '../../../ui/formula/TextWithFormulas.tsx'
import { hasFullPoints } from './classSummary.ts'
import styles from './GradingPage.module.css'

interface MarkedAnswerProps {
  grade: ItemGrade | undefined
  /** If false, only the mark is shown. */
  hasAnswer?: boolean
  /** Omits a correct answer and truncates a wrong one, for a table cell. */
  isBrief?: boolean
}

function chooseMark(grade: ItemGrade | undefined): [mark: string, verdict: string] {
  if (grade?.undecided) return ['?', 'Undecided']
  if (grade && hasFullPoints(grade)) return ['✓', 'Correct']
  return grade?.score ? ['◐', 'Partly correct'] : ['✕', 'Wrong']
}

/** A student's answer with ✓, ✕, or ? if it is undecided. */
export function MarkedAnswer({ grade, hasAnswer = true, isBrief = false }: MarkedAnswerProps) {
  const [mark, verdict] = chooseMark(grade)
  const isCorrect = verdict === 'Correct'
  return (
    <span
      className={isBrief ? styles.briefAnswer : styles.fullAnswer}
      data-correct={grade?.undecided ? 'undecided' : isCorrect}
      title={isBrief ? grade?.reason : undefined}
    >
      <span role="img" aria-label={verdict}>
        {mark}
      </span>{' '}
      {hasAnswer && !(isBrief && isCorrect) && (
        <bdi>
          <TextWithFormulas text={grade?.answer ?? (grade?.undecided ? 'Unreadable answer' : 'No answer')} />
        </bdi>
      )}
    </span>
  )
}
