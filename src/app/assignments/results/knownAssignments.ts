import type { LectureDocument } from '../../../engine/lecture/lecture.ts'
import { findById } from '../../../engine/text/collections.ts'
import { fieldsOf } from '../../../engine/text/fields.ts'
import { COURSE_TOPICS } from '../../../labs/catalog.ts'
import { formatTitleOrUntitled, lectureDraftStore, listLectureDrafts } from '../../lecture/editor/draftList.ts'
import { readLectureOfDraft } from '../../lecture/editor/openDraft.ts'
import { loadBuiltInLecture } from '../../lecture/loadLecture.ts'
import { BUILT_IN_ASSIGNMENTS } from '../teacher/builtInAssignments.ts'

/** An assignment that this browser has: one of the teacher's drafts, or a built-in assignment. */
export interface KnownAssignment {
  /** Unique, whereas several drafts may have the same assignment ID. */
  readonly key: string
  readonly id: string
  readonly label: string
  /** Resolves to undefined for a damaged draft, after showing the reason. */
  load(): Promise<LectureDocument | undefined>
}

/** Lists the drafts, most recently changed first, and then the built-in assignments. */
export function listKnownAssignments(): KnownAssignment[] {
  const drafts = listLectureDrafts().flatMap((draft): KnownAssignment[] => {
    const { id, assignment } = fieldsOf<LectureDocument>(lectureDraftStore.read(draft.id)?.file)
    if (id === undefined || !assignment || assignment.student_copy) return []
    const label = `${formatTitleOrUntitled(draft)} (your draft)`
    return [{ key: `draft/${draft.id}`, id, label, load: () => readLectureOfDraft(draft.id) }]
  })
  const builtIn = BUILT_IN_ASSIGNMENTS.map(({ id, topic }) => {
    const label = `${findById(COURSE_TOPICS, topic)?.title} (built in)`
    return { key: id, id, label, load: () => loadBuiltInLecture(id) }
  })
  return [...drafts, ...builtIn]
}
