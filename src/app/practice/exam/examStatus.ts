import { formatCount } from '../../../engine/text/plural.ts'
import { summarizeEntries } from '../../../problems/entries.ts'
import { gradeProblemAnswers, parseStudentAnswers } from '../../../problems/marking.ts'
import type { MockExamProblem } from '../../../problems/mockExam.ts'
import type { MockExamProgress } from '../practiceProgress.ts'

export interface ExamProblemStatus extends MockExamProblem {
  /** An `unfinished` problem has an entry that cannot be read. */
  readonly status: 'unanswered' | 'unfinished' | 'answered' | 'correct' | 'incorrect'
  /** Such as "2 of 4 entries answered". */
  readonly summary: string
}

const STATUS_BEFORE_SUBMITTING = {
  empty: 'unanswered',
  partial: 'unanswered',
  unreadable: 'unfinished',
  complete: 'answered',
} as const

/** Nothing is graded until the exam is submitted. */
export function computeExamProblemStatuses(
  problems: readonly MockExamProblem[],
  { entries, isSubmitted }: MockExamProgress,
): ExamProblemStatus[] {
  return problems.map(({ type, problem }, index) => {
    const { status, text, unreadableLabels } = summarizeEntries(problem, entries[index])
    if (!isSubmitted) return { type, problem, status: STATUS_BEFORE_SUBMITTING[status], summary: text }
    const { correctCount, isCorrect } = gradeProblemAnswers(problem, parseStudentAnswers(problem, entries[index]))
    const unread = unreadableLabels.length > 0 ? `, ${unreadableLabels.length} could not be read` : ''
    const summary = `${correctCount} of ${formatCount(problem.parts.length, 'entry', 'entries')} correct${unread}`
    return { type, problem, status: isCorrect ? 'correct' : 'incorrect', summary }
  })
}
