import type { HandInFile, RejectedFile } from '../../../assignments/grades.ts'
import { type ReceivedFile, receiveFile } from '../../../assignments/receiveFiles.ts'
import { serveWorkerTask } from '../../../store/worker/serveWorkerTask.ts'

interface UnpackingRequest {
  readonly files: readonly (HandInFile | RejectedFile)[]
  /** The browser lists the files of one drop in no useful order, so they all get the same number. */
  readonly arrival: number
}

export async function unpackInWorker({ files, arrival }: UnpackingRequest): Promise<ReceivedFile[]> {
  const received: ReceivedFile[][] = []
  for (const file of files) received.push(await receiveFile(file, arrival, async () => undefined))
  return received.flat()
}

serveWorkerTask(unpackInWorker)
