import { mkdirSync, mkdtempSync, readdirSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { onTestFinished } from 'vitest'
import type { StreamingCommand, StreamingJob } from '../../src/protocols/mapreduce/streaming/streamingJob.ts'

/** Creates a folder with the given files, whose contents are byte strings. The folder is removed after the test. */
export function createJobFolder(files: Record<string, string>): string {
  // A child process reports the real path of its folder, and the temporary folder of macOS is behind a symbolic link.
  const folder = realpathSync.native(mkdtempSync(join(tmpdir(), 'streaming-test-')))
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true })
    writeFileSync(join(folder, name), content, 'latin1')
  }
  return folder
}

export const commandOf = (...argv: [string, ...string[]]): StreamingCommand => ({ text: argv.join(' '), argv })

export const shellCommand = (script: string): StreamingCommand => commandOf('sh', '-c', script)

/** A job that reads `in` and writes `out`, with one map task for each file. */
export function streamingJobWith(changes: Partial<StreamingJob>): StreamingJob {
  return {
    inputs: ['in'],
    output: 'out',
    reducers: 1,
    files: [],
    environment: {},
    properties: {},
    mapOutput: { separator: '\t', keyFields: 1 },
    reduceInputSeparator: '\t',
    reduceOutput: { separator: '\t', keyFields: 1 },
    outputSeparator: '\t',
    splits: { maps: 1, minBytes: 1, blockBytes: 2 ** 27 },
    taskTimeout_ms: 600_000,
    ...changes,
  }
}

/** Returns the files of the folder `out` as byte strings, by name. */
export function readJobOutput(folder: string): Record<string, string> {
  const names = readdirSync(join(folder, 'out')).sort()
  return Object.fromEntries(names.map((name) => [name, readFileSync(join(folder, 'out', name), 'latin1')]))
}
