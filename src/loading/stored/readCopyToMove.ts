import { formatKeyOfCopyPath } from '../../upgrade/stored/assignmentCopyPath.ts'

/**
 * Finds a students' copy that is stored under another key than the assignment's, and that the app must therefore move.
 *
 * @returns that key, and the URL path (without the first slash) that loads the copy.
 */
export function readCopyToMove(
  read: (key: string) => unknown,
  assignmentId: string,
): { readonly key: string; readonly path: string } | undefined {
  const key = formatKeyOfCopyPath(assignmentId)
  const path = read(key)
  return typeof path === 'string' ? { key, path } : undefined
}
