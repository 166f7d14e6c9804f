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

/** A student's answer with ✓ or ✕. */
export function MarkedAnswer({ grade, hasAnswer = true, isBrief = false }: MarkedAnswerProps) {
  const isCorrect = grade !== undefined && hasFullPoints(grade)
  const [mark, verdict] = isCorrect ? ['✓', 'Correct'] : grade?.score ? ['◐', 'Partly correct'] : ['✕', 'Wrong']
  return (
    <span
      className={isBrief ? styles.briefAnswer : undefined}
      data-correct={isCorrect}
      title={isBrief ? grade?.reason : undefined}
    >
      <span role="img" aria-label={verdict}>
        {mark}
      </span>{' '}
      {hasAnswer && !(isBrief && isCorrect) && (
        <bdi>
          <TextWithFormulas text={grade?.answer ?? 'No answer'} />
        </bdi>
      )}
    </span>
  )
}
