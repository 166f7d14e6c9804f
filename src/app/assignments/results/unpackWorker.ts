import type { HandInFile, RejectedFile } from '../../../assignments/grades.ts'
import { type ReceivedFile, receiveFile } from '../../../assignments/receiveFiles.ts'
import { serveWorkerTask } from '../../../store/worker/serveWorkerTask.ts'

/** The browser lists the files of one drop in no useful order, so they all arrive together. */
export async function unpackInWorker(files: readonly (HandInFile | RejectedFile)[]): Promise<ReceivedFile[]> {
  const received: ReceivedFile[][] = []
  for (const file of files) received.push(await receiveFile(file, 0, async () => undefined))
  return received.flat()
}

serveWorkerTask(unpackInWorker)
