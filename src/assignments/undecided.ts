import type { StudentGrade } from './grades.ts'

/** Names the items whose answers the grader could not interpret, such as "item 2, item 5". Empty if there are none. */
export const formatUndecidedItems = ({ items }: StudentGrade): string =>
  items.flatMap(({ undecided }, i) => (undecided ? `item ${i + 1}` : [])).join(', ')
