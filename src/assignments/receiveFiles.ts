import type { HandIn } from '../engine/lecture/handIn.ts'
import { LECTURE_SCHEMA_VERSION } from '../engine/lecture/lecture.ts'
import { toCanonicalJson } from '../engine/text/canonical.ts'
import { decodeText } from '../loading/decodeText.ts'
import { readHandIn, readStudentOfDamagedHandIn } from '../loading/readHandIn.ts'
import type { HandInFile, RejectedFile } from './grades.ts'
import { normalizeStudentId } from './items.ts'
import { findSubmitter, getSubmitterKey, type Submitter } from './submitter.ts'
import { unpackFile } from './unpackFiles.ts'

interface FileOrigin {
  /** The path, which leads through zip files. */
  readonly file: string
  /** Files with a higher number arrived later. Files with one number arrived in an unknown order. */
  readonly arrival: number
  readonly submitter: Submitter | undefined
  /** Whether the file came in a download from the course platform, which has all current files of its submitter. */
  readonly isInDownload: boolean
  /** Equal for identical hand-ins, whatever their encoding and layout, and for the same unreadable file. */
  readonly fingerprint: string
}

export interface ReceivedHandIn extends FileOrigin {
  readonly handIn: HandIn
  readonly notes: readonly string[]
}

interface UnreadableFile extends FileOrigin, RejectedFile {
  /** The student ID at the start of a damaged hand-in. */
  readonly typedId?: string | undefined
  /** The text of a file that may be an assignment. */
  readonly lectureText?: string | undefined
}

export type ReceivedFile = ReceivedHandIn | UnreadableFile

/** Unpacks and parses one file of the teacher. It needs no assignment, so the hand-ins can name theirs. */
export async function receiveFile(
  given: HandInFile | RejectedFile,
  arrival: number,
  pause: () => Promise<void>,
): Promise<ReceivedFile[]> {
  const container = 'reason' in given ? given.file : (given.folder ?? given.name)
  const owner = findSubmitter(container)
  const files = ('reason' in given ? [given] : await unpackFile(given, pause)).map((unpacked) => {
    const file = 'reason' in unpacked ? unpacked.file : unpacked.name
    return { unpacked, file, listed: findSubmitter(file.slice(container.length)) }
  })
  // A student's own zip file is no download, whatever names it holds. But “CS_425_2026_Fall.zip” only looks like a
  // file from Canvas, which shows when it holds several submitters, or Moodle's.
  const listedKeys = new Set(files.flatMap(({ listed }) => (listed ? getSubmitterKey(listed) : [])))
  const mayBeDownload =
    owner?.platform === 'Canvas' && (listedKeys.size > 1 || ('folder' in given && given.folder !== undefined))
  const received: ReceivedFile[] = []
  for (const { unpacked, file, listed } of files) {
    await pause()
    const isInDownload = listed !== undefined && owner?.platform !== 'Moodle' && listed.platform !== owner?.platform
    const submitter = isInDownload || mayBeDownload ? (listed ?? owner) : owner
    const origin = { file, arrival, submitter, isInDownload }
    received.push({ ...origin, ...readContent(file, unpacked) })
  }
  return received
}

function readContent(file: string, unpacked: HandInFile | RejectedFile) {
  const refuse = (reason: string, size = 0) => ({ reason, fingerprint: `${file.split('/').at(-1)} ${size} ${reason}` })
  if ('reason' in unpacked) return refuse(unpacked.reason)
  const { content } = unpacked
  const parsed = readHandIn(content)
  if (!parsed.ok)
    return {
      ...refuse(parsed.reason, content.length),
      typedId: readStudentOfDamagedHandIn(content),
      lectureText: readLectureText(content),
    }
  const { handIn, notes } = parsed
  return { handIn, notes, fingerprint: toCanonicalJson({ ...handIn, student: normalizeStudentId(handIn.student) }) }
}

function readLectureText(content: Uint8Array | string): string | undefined {
  const text = decodeText(content)
  return text?.includes(LECTURE_SCHEMA_VERSION) ? text : undefined
}
