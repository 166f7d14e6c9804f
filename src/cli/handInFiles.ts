import { existsSync, readdirSync, readFileSync, realpathSync, statSync } from 'node:fs'
import { join, resolve } from 'node:path'
import type { HandInFile, RejectedFile } from '../assignments/grades.ts'
import { throwIfInputIsInvalid } from '../library/inputError.ts'
import { describeReadError } from './input.ts'
import { getUserWorkingDirectory } from './installation.ts'

/** A download of a whole class may also hold reports, so a file may be far larger than what it may unpack to. */
const MAX_FILE_BYTES = 2e9

export const resolveUserPath = (path: string): string => resolve(getUserWorkingDirectory(), path)

/** Matches the number in "submissions (1).zip", which a browser gives to a repeated download. */
const DOWNLOAD_NUMBER = / ?\((\d+)\)(?=(?:\.zip|[\\/])?$)/i

/** A shell's wildcard lists "submissions (1).zip" before "submissions.zip", although it is the later download. */
export function orderRepeatedDownloads(paths: readonly string[]): string[] {
  const getNumber = (path: string) => Number(DOWNLOAD_NUMBER.exec(path)?.[1] ?? 0)
  const byName = Map.groupBy(paths, (path) => path.replace(DOWNLOAD_NUMBER, ''))
  return [...byName.values()].flatMap((repeated) => repeated.toSorted((a, b) => getNumber(a) - getNumber(b)))
}

/** Reads the named files, and all files in the named folders. A file that several paths lead to is read once. */
export function readHandInFiles(paths: readonly string[]): { files: HandInFile[]; unreadable: RejectedFile[] } {
  const missing = paths.filter((path) => !existsSync(resolveUserPath(path)))
  throwIfInputIsInvalid(missing.map((path) => ({ path, text: 'file not found' })))
  const files: HandInFile[] = []
  const unreadable: RejectedFile[] = []
  const visited = new Set<string>()
  function visit(name: string, folder?: string): void {
    const refuse = (why: string) => unreadable.push({ file: name, reason: `Not read: ${why}.` })
    try {
      const path = realpathSync(resolveUserPath(name))
      if (visited.has(path)) return
      visited.add(path)
      const stats = statSync(path)
      if (stats.isDirectory())
        for (const child of readdirSync(path).sort())
          visit(join(name, child), folder ?? join(name, child).slice(0, -child.length))
      else if (!stats.isFile()) refuse('this is not a regular file')
      else if (stats.size > MAX_FILE_BYTES) refuse(`the file is larger than ${MAX_FILE_BYTES / 1e9} GB`)
      else files.push({ name, content: readFileSync(path), ...(folder !== undefined && { folder }) })
    } catch (error) {
      refuse(describeReadError(resolveUserPath(name), (error as NodeJS.ErrnoException).code))
    }
  }
  for (const path of orderRepeatedDownloads(paths)) visit(path)
  return { files, unreadable }
}
