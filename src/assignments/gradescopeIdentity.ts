import type { GradescopeUser } from '../loading/readGradescopeUsers.ts'
import { normalizeStudentId } from './items.ts'

/** Returns a sentence if the typed ID belongs to none of the submitters, or if the submitters are unknown. */
export function compareWithGradescopeUsers(
  typedId: string,
  users: readonly GradescopeUser[] | undefined,
): string | undefined {
  if (users === undefined) return 'The student ID was not checked, because the submission’s metadata could not be read.'
  const ids = users.flatMap(({ sid, email, id, name }) => [sid, email, email?.split('@')[0], id, name])
  if (ids.some((id) => id && normalizeStudentId(id) === normalizeStudentId(typedId))) return undefined
  const accounts = users.map(({ name, sid, email }) => [name, sid, email].filter(Boolean).join(', '))
  return `The student ID “${typedId}” in the hand-in differs from the Gradescope account (${accounts.join('; ')}).`
}
