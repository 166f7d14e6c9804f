import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { compareWithGradescopeUsers } from '../assignments/gradescopeIdentity.ts'
import { readGradescopeUsers } from '../loading/readGradescopeUsers.ts'
import { resolveUserPath } from './handInFiles.ts'
import { readInputBytes } from './input.ts'

/** The file also holds the results of all earlier submissions. */
const MAX_METADATA_BYTES = 100e6

/**
 * Compares a typed ID with the metadata that Gradescope puts beside the submission's folder, and returns a sentence if
 * they differ. Unreadable metadata must not cost the student the score.
 */
export async function checkGradescopeIdentity(
  typedId: string,
  submission: string,
  metadata?: string,
): Promise<string | undefined> {
  const path = resolveUserPath(metadata ?? join(submission, '..', 'submission_metadata.json'))
  if (metadata === undefined && !existsSync(path)) return undefined
  const users = await readInputBytes(path, MAX_METADATA_BYTES).then(readGradescopeUsers, () => undefined)
  return compareWithGradescopeUsers(typedId, users)
}
