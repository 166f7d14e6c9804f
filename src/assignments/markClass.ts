import type { LectureDocument } from '../engine/lecture/lecture.ts'
import type { Decisions } from '../loading/readDecisions.ts'
import type { Roster, RosterStudent } from '../loading/readRoster.ts'
import { type AnswerGroup, groupEqualAnswers, indexAnswerDecisions } from './answerGroups.ts'
import { getAnswerKey, getKeyOfTypedId } from './decisionKeys.ts'
import { createDecisions } from './decisions.ts'
import type { ItemGrade, RejectedFile } from './grades.ts'
import { type IdentifiedHandIn, identifyHandIns, indexRoster } from './identifyHandIns.ts'
import { findIdentityCases, type IdentityCase } from './identityCases.ts'
import { listAssignmentItems } from './items.ts'
import { findLapsedDecisions } from './lapsedDecisions.ts'
import { applyAdjustment, applyAnswerDecision, type MarkedStudent, summarizeStudent } from './markStudent.ts'
import type { HandInSelection } from './selectHandIns.ts'
import { formatSubmitter, getSubmitterKey } from './submitter.ts'
import { findUngradedStudents, type UngradedStudent } from './ungradedStudents.ts'

/** The automatic grades of all items, by the `fingerprint` of a hand-in. */
export type GradesByFingerprint = ReadonlyMap<string, readonly ItemGrade[]>

export interface TeacherInput {
  readonly decisions?: Decisions | undefined
  readonly roster?: Roster | undefined
}

export interface ClassMarks extends Pick<HandInSelection, 'replaced'> {
  readonly rejected: readonly RejectedFile[]
  /** One entry for each hand-in that counts, in the order of the IDs. */
  readonly students: readonly MarkedStudent[]
  /** The open and the decided cases. The hand-ins of an open case are not in `students`. */
  readonly cases: readonly IdentityCase<MarkedStudent>[]
  readonly answers: readonly AnswerGroup[]
  readonly roster: Roster | undefined
  readonly ungraded: readonly UngradedStudent[]
  /** The other students of the class list for whom no hand-in counts or waits in an open case. */
  readonly missing: readonly RosterStudent[]
  /** One sentence for each decision that no longer applies. */
  readonly lapsed: readonly string[]
  readonly decisionsInForce: Decisions
}

const collator = new Intl.Collator('en', { numeric: true })

/**
 * Applies the teacher's decisions and the class list to the automatic grades, for the page, the command and the
 * library alike. It grades nothing, and leaves out a student whose hand-ins are not all graded yet.
 */
export function markClass(
  assignment: LectureDocument,
  { handInsByStudent, rejected, replaced }: HandInSelection,
  grades: GradesByFingerprint,
  { decisions = createDecisions(assignment.id), roster }: TeacherInput = {},
): ClassMarks {
  const items = listAssignmentItems(assignment)
  const index = indexRoster(roster)
  const findDecision = indexAnswerDecisions(decisions.answers)
  const handIns = identifyHandIns([...handInsByStudent.values()].flat(), roster, index)
  const found = findIdentityCases(handIns, decisions.cases, index)
  const isGraded = ({ fingerprint }: IdentifiedHandIn) => grades.has(fingerprint)

  function mark(one: IdentifiedHandIn, student = one.owner): MarkedStudent {
    const { handIn, submitter, key } = one
    const answerKeys = items.map((item) => getAnswerKey(item, handIn, findDecision))
    const automatic = grades.get(one.fingerprint) as readonly ItemGrade[]
    const marked = automatic.map((grade, i) => applyAnswerDecision(grade, findDecision(grade.id, answerKeys[i])))
    const listed = index.get(student)
    const owner = listed?.key ?? student
    const account = owner === one.owner || owner === getSubmitterKey(submitter) ? submitter : undefined
    const id = owner === one.typedOwner ? handIn.student : (listed?.id ?? handIn.student)
    const name = listed?.name ?? account?.name
    return {
      ...summarizeStudent(one, marked),
      id,
      ...(id !== handIn.student && { typedId: handIn.student }),
      ...(name && { name }),
      ...(submitter && { submitter: formatSubmitter(submitter) }),
      ...((submitter?.isLate || listed?.isLate) && { late: true }),
      ...(listed?.unknownStatus && { status: listed.unknownStatus }),
      handIn,
      key,
      keys: [owner, getKeyOfTypedId(id)],
      answerKeys,
      account,
      listed,
    }
  }

  const gradedCases = found.cases.filter((one) => one.handIns.every(isGraded))
  const counted = [
    ...found.clear.filter(isGraded).map((one) => mark(one)),
    ...gradedCases.flatMap(({ handIns: group, decision }) =>
      (decision?.counted ?? []).map(({ hand_in, student }) =>
        mark(group.find(({ key }) => key === hand_in) as IdentifiedHandIn, student),
      ),
    ),
  ]
  const students = withoutSharedKeys(counted)
    .map((student) => applyAdjustment(student, decisions.adjustments))
    .sort((a, b) => collator.compare(a.id, b.id))
  const cases = gradedCases.map((one) => ({ ...one, handIns: one.handIns.map((handIn) => mark(handIn)) }))
  const countedKeys = students.flatMap(({ keys }) => keys)
  const ungraded = findUngradedStudents(rejected, { handIns, countedKeys, roster, index })
  const present = new Set([
    ...ungraded.map(({ listed }) => listed),
    ...students.map(({ listed }) => listed),
    ...cases.flatMap(({ decision, handIns: group }) => (decision ? [] : group.map(({ listed }) => listed))),
    ...handIns.filter((one) => !isGraded(one)).map(({ listed }) => listed),
  ])
  return {
    students,
    cases,
    answers: groupEqualAnswers(items, students, findDecision),
    roster,
    missing: roster?.students.filter((row) => !present.has(row) && !row.isTestStudent) ?? [],
    ungraded,
    rejected: rejected.map(({ file, reason }) => ({ file, reason })),
    replaced,
    // A hand-in that is not graded yet may still have the answer of a decision.
    ...(handIns.every(isGraded)
      ? findLapsedDecisions(decisions, items, students, cases)
      : { lapsed: [], decisionsInForce: decisions }),
  }
}

/** If two submitters typed one ID and both count, an adjustment for this ID must not reach both. */
function withoutSharedKeys(students: readonly MarkedStudent[]): MarkedStudent[] {
  const byId = Map.groupBy(students, ({ id }) => getKeyOfTypedId(id))
  return students.map((student) => {
    const [owner, ...others] = student.keys
    return { ...student, keys: [owner, ...others.filter((key) => byId.get(key)?.length === 1)] }
  })
}
