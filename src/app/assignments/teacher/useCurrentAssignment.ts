import { useEffect, useState } from 'react'
import type { LectureDocument } from '../../../engine/lecture/lecture.ts'
import { showLoadErrorNotice } from '../../../store/notices.ts'
import { useLectureDraftsRevision } from '../../lecture/editor/draftList.ts'
import { readCurrentAssignment } from './currentAssignments.tsx'

/** Follows the current version of an assignment. Returns undefined until the first read has finished. */
export function useCurrentAssignment(id: string): { readonly assignment: LectureDocument | undefined } | undefined {
  const revision = useLectureDraftsRevision()
  const [read, setRead] = useState<{ id: string; assignment: LectureDocument | undefined }>()
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new revision means that the stored draft may have changed
  useEffect(() => {
    let isCurrent = true
    readCurrentAssignment(id).then(
      (assignment) => isCurrent && setRead({ id, assignment }),
      () => showLoadErrorNotice('the assignment'),
    )
    return () => {
      isCurrent = false
    }
  }, [id, revision])
  return read?.id === id ? read : undefined
}
