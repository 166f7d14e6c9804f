import { fieldsOf } from '../../engine/text/fields.ts'

/** Version 1.0 marked an assignment in the list of drafts with `isAssignment`, and only its draft had its ID. */
export function upgradeDraftListEntry(
  stored: unknown,
  findAssignmentId: (draftId: string) => string | undefined,
): Record<string, unknown> {
  const { isAssignment, ...entry } = fieldsOf(stored)
  const assignmentId = isAssignment && typeof entry.id === 'string' ? findAssignmentId(entry.id) : undefined
  return assignmentId === undefined ? entry : { ...entry, assignmentId }
}
