import { fileURLToPath } from 'node:url'

const PROJECT_ROOT = fileURLToPath(new URL('..', import.meta.url))

/**
 * Converts a module id to a path such as `/src/index.ts`, which is the same on every computer. Match patterns against
 * this path. An id can contain backslashes on Windows, and it contains the folders above the clone, such as `~/src`.
 */
export function toModulePath(id: string, root: string = PROJECT_ROOT): string {
  const [path, folder] = [id.replaceAll('\\', '/'), root.replaceAll('\\', '/').replace(/\/?$/, '/')]
  // Windows tools disagree about the case of the drive letter.
  return path.toLowerCase().startsWith(folder.toLowerCase()) ? path.slice(folder.length - 1) : path
}
