import { DraftStore } from '../../../store/drafts/DraftStore.ts'

/** Followed by an assignment's ID, this is the URL path of the version that is current in this browser. */
export const CURRENT_COPY_PATH_PREFIX = 'my-'

const parseText = (stored: unknown) => (typeof stored === 'string' ? stored : undefined)

/** By assignment ID, the student ID that was entered last. */
export const lastStudentIds = new DraftStore('assignmentStudent.', parseText)

/** By assignment ID. The home page shows the titles, and must not load the assignments for that. */
export const assignmentTitles = new DraftStore('assignmentTitle.', parseText)
