import { type CaseDecision, DECISIONS_SCHEMA_VERSION, type Decisions } from '../loading/readDecisions.ts'
import type { AnswerGroup } from './answerGroups.ts'
import type { IdentityCase } from './identityCases.ts'
import type { MarkedStudent } from './markStudent.ts'

export const createDecisions = (assignmentId: string): Decisions => ({
  schema: DECISIONS_SCHEMA_VERSION,
  assignment: assignmentId,
  answers: [],
  adjustments: [],
  cases: [],
})

export const serializeDecisions = (decisions: Decisions): string => `${JSON.stringify(decisions, null, 2)}\n`

/** Sets the points, from 0 to the item's points, and the comment for all equal answers. Neither removes the decision. */
export function decideAnswer(
  decisions: Decisions,
  { itemId, key, text, max, grade, students }: AnswerGroup,
  { points, comment }: { readonly points?: number | undefined; readonly comment?: string | undefined },
): Decisions {
  const others = decisions.answers.filter(({ item, answer }) => item !== itemId || answer !== key)
  if (points === undefined && !comment) return { ...decisions, answers: others }
  const decision = {
    item: itemId,
    answer: key,
    text,
    students: students.map(({ id }) => id),
    ...(points !== undefined && { points }),
    max,
    ...(points !== undefined && { automatic: (grade.automatic ?? grade).score }),
    ...(comment && { comment }),
  }
  return { ...decisions, answers: [...others, decision] }
}

/** Adds points to a student's total, or subtracts them. Undefined removes the adjustment. */
export function adjustTotal(
  decisions: Decisions,
  { keys }: MarkedStudent,
  adjustment: { readonly points: number; readonly reason: string } | undefined,
): Decisions {
  const others = decisions.adjustments.filter(({ student }) => !keys.includes(student))
  const added = adjustment ? [{ student: keys[0], points: adjustment.points, reason: adjustment.reason }] : []
  return { ...decisions, adjustments: [...others, ...added] }
}

/** Sets which hand-ins of a case count, and for which students. Undefined opens the case again. */
export function decideCase(
  decisions: Decisions,
  { handIns }: IdentityCase<{ readonly key: string }>,
  counted: CaseDecision['counted'] | undefined,
): Decisions {
  const keys = handIns.map(({ key }) => key)
  const others = decisions.cases.filter(({ hand_ins }) => !hand_ins.some((key) => keys.includes(key)))
  return { ...decisions, cases: counted ? [...others, { hand_ins: keys, counted }] : others }
}
