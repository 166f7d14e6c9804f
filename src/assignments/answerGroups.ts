import type { AnswerDecision } from '../loading/readDecisions.ts'
import type { ItemGrade } from './grades.ts'
import type { AssignmentItem } from './items.ts'
import type { MarkedStudent } from './markStudent.ts'

/** The students who gave equal answers to one item. One decision marks them all. */
export interface AnswerGroup {
  readonly itemId: string
  readonly key: string
  /** The answer as the student typed it, or in a few words. */
  readonly text: string
  readonly max: number
  /** The grade after the decision. */
  readonly grade: ItemGrade
  readonly students: readonly MarkedStudent[]
  /** Whether the grader leaves this answer to the teacher. It stays true after the decision. */
  readonly needsTeacher: boolean
  readonly decision: AnswerDecision | undefined
}

export type FindAnswerDecision = (itemId: string, answerKey: string | undefined) => AnswerDecision | undefined

export function indexAnswerDecisions(decisions: readonly AnswerDecision[]): FindAnswerDecision {
  const byKey = new Map(decisions.map((one) => [`${one.item} ${one.answer}`, one]))
  return (itemId, answerKey) => byKey.get(`${itemId} ${answerKey}`)
}

/** The grader's summary shows “?” for an entry that it cannot read, and the teacher needs that entry. */
function formatAnswer(answer: unknown, grade: ItemGrade, needsTeacher: boolean): string {
  if (typeof answer === 'string') return answer.trim()
  const entries = needsTeacher && typeof answer === 'object' && answer && 'entries' in answer && answer.entries
  const isReadable = Array.isArray(entries) && entries.every((entry) => typeof entry === 'string')
  return isReadable ? entries.join('; ') : (grade.answer ?? 'Damaged answer')
}

/** Lists the groups in the order of the items, and the largest group of an item first. */
export function groupEqualAnswers(
  items: readonly AssignmentItem[],
  students: readonly MarkedStudent[],
  findDecision: FindAnswerDecision,
): AnswerGroup[] {
  return items.flatMap(({ id, points }, i) =>
    [...Map.groupBy(students, ({ answerKeys }) => answerKeys[i])]
      .flatMap(([key, group]): AnswerGroup[] => {
        if (key === undefined) return []
        // Texts that differ only in their spaces can get different verdicts, and an open one must not be hidden.
        const isLeftToTeacher = ({ items: grades }: MarkedStudent) => (grades[i]?.automatic ?? grades[i])?.undecided
        const shown = group.find(isLeftToTeacher) ?? group[0]
        const grade = shown.items[i] as ItemGrade
        const needsTeacher = isLeftToTeacher(shown) === true
        const text = formatAnswer(shown.handIn.answers[id], grade, needsTeacher)
        return [
          { itemId: id, key, text, max: points, grade, students: group, needsTeacher, decision: findDecision(id, key) },
        ]
      })
      .sort((a, b) => b.students.length - a.students.length),
  )
}
