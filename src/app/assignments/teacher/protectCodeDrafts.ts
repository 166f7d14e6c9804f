import { registerTeacherAccess } from '../../../store/drafts/teacherAccess.ts'
import { listLectureDrafts } from '../../lecture/editor/draftList.ts'
import { unlockAssignments } from './unlockAssignments.tsx'

/** Lets the job editor encrypt a teacher's drafts in a shared storage, because they may hold a sample solution. */
export const protectCodeDrafts = (): void =>
  registerTeacherAccess({
    hasAssignments: () => listLectureDrafts().some(({ assignmentId }) => assignmentId !== undefined),
    unlock: () => unlockAssignments(),
  })
