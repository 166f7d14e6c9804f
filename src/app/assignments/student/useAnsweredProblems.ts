import { useEffect } from 'react'
import { isStudentCopy, type LectureDocument } from '../../../engine/lecture/lecture.ts'
import { showLoadErrorNotice } from '../../../store/notices.ts'
import { listStudentItems } from './itemAnswers.ts'
import { getLoadedProblem, loadProblem } from './loadedProblems.ts'
import { announceWorkChange, readStudentId, useWorkRevision } from './studentWork.ts'

/** Loads the answered problems, because only a problem can tell whether its entries are readable and still apply. */
export function useAnsweredProblems(lecture: LectureDocument | undefined): void {
  const revision = useWorkRevision()
  // biome-ignore lint/correctness/useExhaustiveDependencies: the answers change with the revision
  useEffect(() => {
    const studentId = lecture && isStudentCopy(lecture) ? readStudentId(lecture.id) : undefined
    if (lecture === undefined || studentId === undefined) return
    for (const item of listStudentItems(lecture, studentId))
      if (item.kind === 'problem' && (item.answer ?? item.outdatedEntries) && !getLoadedProblem(item, item.seed))
        loadProblem(item, item.seed).then(announceWorkChange, () => showLoadErrorNotice('a problem'))
  }, [lecture, revision])
}
