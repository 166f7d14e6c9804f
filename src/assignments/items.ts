import type { LectureDocument, LectureScreen, LectureStop } from '../engine/lecture/lecture.ts'
import type { LectureKeyStep } from '../engine/lecture/lectureKeyStep.ts'
import { fnv1aHash } from '../engine/text/fnv1aHash.ts'

/** A screen of an assignment that earns points. */
export interface AssignmentItem {
  readonly id: string
  readonly kind: 'question' | 'problem' | 'task'
  readonly points: number
  readonly stop: LectureStop
  readonly keyStep: LectureKeyStep
  readonly screen: LectureScreen
}

/** Lists the questions, practice problems and tasks in order. Students never see optional stops, so those have no items. */
export function listAssignmentItems({ sections }: LectureDocument): AssignmentItem[] {
  return sections.flatMap(({ stops }, i) =>
    stops.flatMap((stop, j) =>
      stop.beats.flatMap((keyStep, k): AssignmentItem[] => {
        const { id, points = 1, choices, task } = keyStep
        const kind = choices ? 'question' : task ? 'task' : stop.practice && 'problem'
        const screen = { section: i, stop: j, keyStep: k }
        return kind && id !== undefined && !stop.optional ? [{ id, kind, points, stop, keyStep, screen }] : []
      }),
    ),
  )
}

/** Two spellings of a student's ID name the same student if this function makes them equal. It must never change. */
export const normalizeStudentId = (id: string): string => id.normalize('NFKC').trim().toLowerCase()

const PERSONAL_SEED_COUNT = 999_999

/** Whether the numbers of a problem follow from the student's ID. */
export const hasPersonalNumbers = ({ kind, keyStep }: AssignmentItem): boolean =>
  kind === 'problem' && keyStep.at === ''

/** Returns the seed of a student's problem. Stored hand-ins depend on the result, so this rule must never change. */
export function getSeedOfProblem(assignmentId: string, item: AssignmentItem, studentId: string): number {
  if (!hasPersonalNumbers(item)) return Number(item.keyStep.at)
  return 1 + (fnv1aHash(`${assignmentId}/${item.id}/${normalizeStudentId(studentId)}`) % PERSONAL_SEED_COUNT)
}
