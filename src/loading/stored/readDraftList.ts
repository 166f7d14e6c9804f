import * as v from 'valibot'
import type { LectureDocument } from '../../engine/lecture/lecture.ts'
import { fieldsOf } from '../../engine/text/fields.ts'
import { upgradeDraftListEntry } from '../../upgrade/stored/upgradeDraftList.ts'

const contentsSchema = v.object({
  lectureId: v.string(),
  /** Whether the draft or its PDFs hold anything that students do not get. */
  isPrivate: v.boolean(),
  pdfs: v.array(v.string()),
})

/** The facts about a stored draft that the app also needs while the draft is encrypted. */
export type DraftContents = Readonly<v.InferOutput<typeof contentsSchema>>

const entrySchema = v.object({
  id: v.string(),
  title: v.string(),
  /** The title of the lecture that the draft started as, if it is known. */
  originalTitle: v.optional(v.string()),
  /** False for an unchanged copy of a built-in lecture, which is discarded when the user starts another draft. */
  isEdited: v.boolean(),
  /** Present if the draft is an assignment. */
  assignmentId: v.optional(v.string()),
  /** Missing for a draft that version 1.1 or earlier has stored last. */
  contents: v.optional(contentsSchema),
})

/** One entry in the list of drafts. The menus need only this list, so it is stored separately from the drafts. */
export type DraftListEntry = Readonly<v.InferOutput<typeof entrySchema>>

/**
 * Reads the stored list of lecture drafts. The result has exactly one entry for each stored draft.
 *
 * @param readFile returns a draft's lecture file, or undefined if the draft is damaged or needs a password.
 */
export function readDraftList(
  stored: unknown,
  draftIds: readonly string[],
  readFile: (draftId: string) => unknown,
): DraftListEntry[] {
  function findAssignmentId(draftId: string): string | undefined {
    const { id, assignment } = fieldsOf<LectureDocument>(readFile(draftId))
    // The draft of an assignment is stored under the assignment's ID, which starts with a letter.
    return assignment ? id : /^[a-z]/.exec(draftId)?.input
  }
  // If the storage was full, it may hold a draft without its entry, or an entry without its draft.
  const unlisted = new Set(draftIds)
  const listed = (Array.isArray(stored) ? stored : [])
    .map((entry) => upgradeDraftListEntry(entry, findAssignmentId))
    .flatMap((entry) => (v.is(entrySchema, entry) && unlisted.delete(entry.id) ? entry : []))
  return [
    ...listed,
    ...[...unlisted].map((id) => ({ id, title: '', isEdited: true, assignmentId: findAssignmentId(id) })),
  ]
}
