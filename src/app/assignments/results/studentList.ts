import type { StudentGrade } from '../../../assignments/grades.ts'
import { normalizeStudentId } from '../../../assignments/items.ts'

export interface StudentOrder {
  readonly by: 'id' | 'score'
  readonly isDescending: boolean
}

/** Puts "s9" before "s10". */
const ID_COLLATOR = new Intl.Collator('en', { numeric: true })

/** Returns the students whose ID or name contains `query`. Students with equal scores stay in the order of their IDs. */
export function listStudents<Student extends StudentGrade>(
  students: readonly Student[],
  query: string,
  order: StudentOrder,
): Student[] {
  const wanted = normalizeStudentId(query)
  const compareIds = (a: StudentGrade, b: StudentGrade) => ID_COLLATOR.compare(a.id, b.id)
  const direction = order.isDescending ? -1 : 1
  return students
    .filter(({ id, name = '' }) => [id, name].some((text) => normalizeStudentId(text).includes(wanted)))
    .sort((a, b) => direction * (order.by === 'id' ? compareIds(a, b) : a.score - b.score) || compareIds(a, b))
}
