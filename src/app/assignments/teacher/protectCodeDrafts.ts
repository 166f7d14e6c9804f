import { registerTeacherAccess } from '../../../store/drafts/teacherAccess.ts'
import { listLectureDrafts } from '../../lecture/editor/draftList.ts'
import { unlockAssignments } from './unlockAssignments.tsx'

/** Lets the job editor of the single file encrypt a teacher's drafts, which may hold a sample solution. */
export const protectCodeDrafts = (): void =>
  registerTeacherAccess({
    hasAssignments: () => listLectureDrafts().some(({ assignmentId }) => assignmentId !== undefined),
    unlock: () => unlockAssignments(),
  })
