import { strToU8, zipSync } from 'fflate'
import { createHadoopStreamingFiles } from '../../../protocols/mapreduce/hadoop-export/bundle.ts'
import { downloadFile } from '../../../ui/dom/download.ts'
import type { MapReduceScenario } from '../typedRun.ts'

/** Downloads a scenario's job and its input as one ZIP file. */
export function downloadHadoopJobZip(scenario: MapReduceScenario): void {
  const { texts, input } = createHadoopStreamingFiles(scenario)
  const files: Record<string, Uint8Array> = {}
  for (const [name, text] of Object.entries(texts)) files[name] = strToU8(text)
  // The input data is already a byte string, so it must not be encoded again.
  for (const [name, data] of Object.entries(input)) files[name] = strToU8(data, true)
  downloadFile('hadoop-job.zip', 'application/zip', zipSync(files))
}
