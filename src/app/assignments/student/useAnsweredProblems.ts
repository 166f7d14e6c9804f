import { useEffect } from 'react'
import { isStudentCopy, type LectureDocument } from '../../../engine/lecture/lecture.ts'
import { showLoadErrorNotice } from '../../../store/notices.ts'
import { listStudentItems } from './itemAnswers.ts'
import { loadProblem } from './loadedProblems.ts'
import { announceWorkChange, readStudentId, useWorkRevision } from './studentWork.ts'

/** Loads the problems that the student has answered, because only a problem can tell whether its entries are readable. */
export function useAnsweredProblems(lecture: LectureDocument | undefined): void {
  const revision = useWorkRevision()
  // biome-ignore lint/correctness/useExhaustiveDependencies: the answers change with the revision
  useEffect(() => {
    const studentId = lecture && isStudentCopy(lecture) ? readStudentId(lecture.id) : undefined
    if (lecture === undefined || studentId === undefined) return
    for (const item of listStudentItems(lecture, studentId))
      if (item.kind === 'problem' && item.answer !== undefined && item.entriesSummary === undefined)
        loadProblem(item, item.seed).then(announceWorkChange, () => showLoadErrorNotice('a problem'))
  }, [lecture, revision])
}
