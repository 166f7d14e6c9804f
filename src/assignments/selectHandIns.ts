import { addToCount } from '../engine/text/collections.ts'
import { quoteUserInput } from '../engine/text/parsedInput.ts'
import type { RejectedFile, ReplacedFile } from './grades.ts'
import { normalizeStudentId } from './items.ts'
import type { ReceivedFile, ReceivedHandIn } from './receiveFiles.ts'
import { formatSubmitter, getSubmitterKey, type Submitter } from './submitter.ts'

/** `copies` names the other files that hold the same hand-in. */
type WithCopies<File> = File & { readonly copies: readonly string[] }

export type SelectedHandIn = WithCopies<ReceivedHandIn>

/** A rejected file, with all that is known about its student. */
export interface RejectedSubmission extends RejectedFile {
  readonly submitter: Submitter | undefined
  readonly typedId: string | undefined
  /** True for a hand-in that belongs to another assignment. */
  readonly isReadable: boolean
}

export interface HandInSelection {
  /** By normalized student ID. If a student has several hand-ins, the teacher must choose one. */
  readonly handInsByStudent: ReadonlyMap<string, readonly [SelectedHandIn, ...SelectedHandIn[]]>
  readonly rejected: readonly RejectedSubmission[]
  readonly replaced: readonly ReplacedFile[]
}

/**
 * Decides which of all received files count, for the page, the command and the library alike. Every hand-in of the
 * result has a unique `file`. Without `assignmentId`, no hand-in is rejected for its assignment.
 */
export function selectHandIns(received: readonly ReceivedFile[], assignmentId?: string): HandInSelection {
  const { current, replaced } = applyLaterDownloads(received)
  const handIns: SelectedHandIn[] = []
  const rejected: RejectedSubmission[] = []
  const nameCounts = new Map<string, number>()
  // Files from different folders may arrive under the same name.
  const toUniqueName = (name: string): string => {
    const count = addToCount(nameCounts, name)
    return count === 1 ? name : toUniqueName(`${name} (${count})`)
  }
  for (const one of mergeIdenticalFiles(withoutFalseSubmitters(current))) {
    const file = toUniqueName(one.file)
    const { submitter } = one
    if ('reason' in one) rejected.push({ file, reason: one.reason, submitter, typedId: one.typedId, isReadable: false })
    else if (one.handIn.assignment === (assignmentId ?? one.handIn.assignment)) handIns.push({ ...one, file })
    else {
      const other = quoteUserInput(one.handIn.assignment)
      const reason = `This hand-in is for another assignment: ${other}, not “${assignmentId}”.`
      rejected.push({ file, reason, submitter, typedId: one.handIn.student, isReadable: true })
    }
  }
  const handInsByStudent = Map.groupBy(handIns, ({ handIn }) => normalizeStudentId(handIn.student))
  return { handInsByStudent, rejected, replaced }
}

const getStudentOfFile = (one: ReceivedFile) => ('handIn' in one ? normalizeStudentId(one.handIn.student) : undefined)

/** Removes the files of each submitter that arrived before the last download that contains this submitter. */
function applyLaterDownloads(received: readonly ReceivedFile[]): { current: ReceivedFile[]; replaced: ReplacedFile[] } {
  const outdated = new Set<ReceivedFile>()
  const replaced: ReplacedFile[] = []
  const groups = [...Map.groupBy(received, ({ submitter }) => getSubmitterKey(submitter)).values()]
  // A course's naming rule, such as "cs_425_2027_ada.json", looks like Canvas's, but gives everybody one submitter.
  const isCanvasInDoubt = groups.filter(([{ submitter }]) => submitter?.platform === 'Canvas').length === 1
  for (const files of groups) {
    const { submitter } = files[0]
    if (submitter === undefined) continue
    const latest = files.reduce((max, { arrival, isInDownload }) => (isInDownload ? Math.max(max, arrival) : max), -1)
    const latestFiles = files.filter(({ arrival }) => arrival === latest)
    const replacedBy = latestFiles.map(({ file }) => file)
    // A file that the download has again, unchanged, is not worth the teacher's attention.
    const known = new Set(latestFiles.map(({ fingerprint }) => fingerprint))
    const students = new Set(latestFiles.map(getStudentOfFile))
    const mayBeAnotherStudents = (one: ReceivedFile) =>
      isCanvasInDoubt && submitter.platform === 'Canvas' && 'handIn' in one && !students.has(getStudentOfFile(one))
    for (const one of files.filter((file) => file.arrival < latest && !mayBeAnotherStudents(file))) {
      outdated.add(one)
      if (!known.has(one.fingerprint))
        replaced.push({ file: one.file, submitter: formatSubmitter(submitter), replacedBy })
      known.add(one.fingerprint)
    }
  }
  return { current: received.filter((one) => !outdated.has(one)), replaced }
}

/**
 * Canvas gives each file its own attachment ID. If that number occurs in different file names, or if the name holds the
 * typed ID in its place or before a year, the files follow a course's naming rule, such as "cs_425_2027_ada.json", and
 * name no submitter.
 */
function withoutFalseSubmitters(files: readonly ReceivedFile[]): ReceivedFile[] {
  const getCanvasPrefix = ({ submitter }: ReceivedFile) => (submitter?.platform === 'Canvas' ? submitter.prefix : '')
  const falsePrefixes = new Set<string>()
  const handIns = files.filter((one) => 'handIn' in one)
  for (const [prefix, group] of Map.groupBy(handIns, getCanvasPrefix)) {
    const names = group.map(({ file }) => file.split(/[\\/]/).find((part) => part.startsWith(prefix)))
    if (prefix !== '' && new Set(names).size > 1 && new Set(group.map(getStudentOfFile)).size > 1)
      falsePrefixes.add(prefix)
  }
  const fromCanvas = handIns.filter(getCanvasPrefix)
  for (const [attachment, group] of Map.groupBy(fromCanvas, (one) => getCanvasPrefix(one).split('_').at(-2) ?? '')) {
    const isShared = new Set(group.map(({ submitter }) => submitter?.id)).size > 1
    for (const one of group) {
      const typed = getStudentOfFile(one)
      if (isShared || typed === attachment || (typed === one.submitter?.id && /^20\d\d$/.test(attachment)))
        falsePrefixes.add(getCanvasPrefix(one))
    }
  }
  return files.map((one) => (falsePrefixes.has(getCanvasPrefix(one)) ? { ...one, submitter: undefined } : one))
}

/** Keeps one of identical hand-ins for each submitter, because two submitters with one hand-in need the teacher. */
function mergeIdenticalFiles(files: readonly ReceivedFile[]): WithCopies<ReceivedFile>[] {
  // The contents of unreadable files are not compared, so their paths must be equal too.
  const groups = Map.groupBy(files, (one) => ('reason' in one ? `${one.file} ${one.fingerprint}` : one.fingerprint))
  return [...groups.values()].flatMap((identical) => {
    const [first] = identical
    const submitterKey = getSubmitterKey(identical.find(({ submitter }) => submitter)?.submitter)
    const bySubmitter = Map.groupBy(identical, ({ submitter }) => getSubmitterKey(submitter) || submitterKey)
    return [...bySubmitter.values()].map((own) => {
      const kept = own.find(({ submitter }) => submitter) ?? first
      return { ...kept, copies: [...new Set(own.map(({ file }) => file))].filter((file) => file !== kept.file) }
    })
  })
}
