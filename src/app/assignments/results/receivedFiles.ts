import type { HandInFile, RejectedFile } from '../../../assignments/grades.ts'
import { appendToGroup } from '../../../engine/text/collections.ts'
import { claimUniqueName } from './fileNames.ts'

/** A hand-in with the IDs in it, or else a file that may be the assignment itself. */
export interface ReceivedFile extends HandInFile {
  readonly ids?: { readonly assignment: string; readonly student: string }
}

export interface ReceivedFiles {
  /** Each has a unique name. */
  readonly files: readonly ReceivedFile[]
  /** The files that cannot be graded, whatever the assignment. */
  readonly unreadable: readonly RejectedFile[]
}

const toText = ({ content }: HandInFile) => (typeof content === 'string' ? content : new TextDecoder().decode(content))

/**
 * Adds files to the set. A file with the same content as one from an earlier addition is skipped, so that the teacher
 * can add a newer download of the whole class without giving every student two files.
 */
export function withReceivedFiles(
  before: ReceivedFiles,
  added: readonly (ReceivedFile | RejectedFile)[],
): ReceivedFiles {
  const knownTexts = new Set(before.files.map(toText))
  const knownReasons = new Map<string, string[]>()
  for (const { file, reason } of before.unreadable) appendToGroup(knownReasons, file, reason)
  const names = new Set(before.files.map(({ name }) => name))
  const [files, unreadable] = [[...before.files], [...before.unreadable]]
  for (const one of added) {
    if ('reason' in one) {
      if (!knownReasons.get(one.file)?.includes(one.reason)) unreadable.push(one)
    } else if (!knownTexts.has(toText(one))) files.push({ ...one, name: claimUniqueName(one.name, names) })
  }
  return { files, unreadable }
}
