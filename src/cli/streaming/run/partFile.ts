import { BufferedFile } from './byteBuffer.ts'
import type { StreamingJobContext } from './jobContext.ts'
import { createPairLineAppender, type KeyValueBytesHandler } from './pairLines.ts'

/** Creates a task's output file. `produce` receives a callback, and calls it with each pair to write to the file. */
export async function writeStreamingPartFile(
  { job, output }: StreamingJobContext,
  task: number,
  produce: (onPair: KeyValueBytesHandler) => Promise<void>,
): Promise<void> {
  const file = new BufferedFile(output.pathOfPart(task))
  const appendLine = createPairLineAppender(file.buffer, job.outputSeparator)
  try {
    await produce((bytes, start, keyEnd, valueStart, end) => {
      appendLine(bytes, start, keyEnd, valueStart, end)
      file.flushIfFull()
    })
    file.flush()
  } finally {
    file.close()
  }
}
