import { useEffect } from 'react'
import type { TaskAnswer } from '../../../engine/lecture/handIn.ts'
import type { LectureDocument } from '../../../engine/lecture/lecture.ts'
import { listStudentItems } from './itemAnswers.ts'
import { saveVerdict, useWorkRevision } from './studentWork.ts'

/** Replays the saved answers that have no verdict, because they come from a file or the teacher has changed the task. */
export function useTaskVerdicts(assignment: LectureDocument, studentId: string | undefined): void {
  const revision = useWorkRevision()
  // biome-ignore lint/correctness/useExhaustiveDependencies: each verdict changes the revision, which starts the next replay
  useEffect(() => {
    if (studentId === undefined) return
    const item = listStudentItems(assignment, studentId).find(
      ({ kind, answer, meetsGoals }) => kind === 'task' && answer !== undefined && meetsGoals === undefined,
    )
    if (item?.kind !== 'task') return
    let isCurrent = true
    void import('./taskReplay.ts')
      .then(({ replayTaskAnswer }) => replayTaskAnswer(item, item.answer as TaskAnswer))
      .then(({ meetsGoals }) => isCurrent && saveVerdict(assignment.id, studentId, item, item.answer, meetsGoals))
    return () => {
      isCurrent = false
    }
  }, [assignment, studentId, revision])
}
