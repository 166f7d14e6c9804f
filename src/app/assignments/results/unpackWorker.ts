import type { HandInFile, RejectedFile } from '../../../assignments/grades.ts'
import { parseHandIn } from '../../../assignments/parseHandIn.ts'
import { unpackFiles } from '../../../assignments/unpackFiles.ts'
import { LECTURE_SCHEMA_VERSION } from '../../../engine/lecture/lecture.ts'
import { decodeTextFile } from '../../../engine/text/decode.ts'
import { serveWorkerTask } from '../../../store/worker/serveWorkerTask.ts'
import type { ReceivedFile } from './receivedFiles.ts'

/** Unpacks zip files and reads the IDs in each hand-in, which the page needs before it knows the assignment. */
export async function unpackInWorker(files: readonly HandInFile[]): Promise<(ReceivedFile | RejectedFile)[]> {
  const unpacked = await unpackFiles(files, async () => undefined)
  return unpacked.map((file) => ('reason' in file ? file : identifyFile(file)))
}

function identifyFile(file: HandInFile): ReceivedFile | RejectedFile {
  const parsed = parseHandIn(file.content)
  if (parsed.ok) return { ...file, ids: { assignment: parsed.handIn.assignment, student: parsed.handIn.student } }
  const decoded = typeof file.content === 'string' ? undefined : decodeTextFile(file.content)
  const isLecture = decoded?.ok && decoded.text.includes(LECTURE_SCHEMA_VERSION)
  return isLecture ? file : { file: file.name, reason: parsed.reason }
}

serveWorkerTask(unpackInWorker)
