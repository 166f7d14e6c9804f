import { zipSync } from 'fflate'
import { unescapeDataFile } from '../../../engine/input/dataFile.ts'
import { bufferOf } from '../../../engine/input/utf8.ts'
import type { HadoopStreamingFiles } from '../../../protocols/mapreduce/hadoop-export/exportedJobs.ts'
import { downloadFile } from '../../../ui/dom/download.ts'

/** Downloads a job and its input as one ZIP file. */
export function downloadHadoopJobZip({ texts, input }: HadoopStreamingFiles): void {
  const files: Record<string, Uint8Array> = {}
  for (const [name, text] of Object.entries(texts)) files[name] = bufferOf(unescapeDataFile(text))
  // The input data is already a byte string, so it must not be encoded again.
  for (const [name, data] of Object.entries(input)) files[name] = bufferOf(data)
  downloadFile('hadoop-job.zip', 'application/zip', zipSync(files))
}
