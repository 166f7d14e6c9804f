import { accessSync, constants, readFileSync, statSync } from 'node:fs'
import { dirname, resolve } from 'node:path'
import { MAX_SCENARIO_CHARACTERS } from '../../engine/scenario/parse.ts'
import { InputError } from '../../library/inputError.ts'
import { withPrerecordedJobKeySteps } from '../../narration/mapreduce/recordedKeySteps.ts'
import { PRERECORDED_JOB_LIMITS, prerecordedJobOf } from '../../protocols/mapreduce/recorded/schema.ts'
import {
  type CapturedJob,
  createPrerecordedChainScenario,
  UnsavableJobError,
  WHY_JOB_IS_TOO_LARGE,
} from '../../protocols/mapreduce/streaming/recordedScenario.ts'
import type { StreamingJob } from '../../protocols/mapreduce/streaming/streamingJob.ts'
import type { StreamingJobCaptureLimits } from '../../protocols/mapreduce/streaming/streamingResult.ts'
import { writeOutputFile } from '../output.ts'

export const JOB_CAPTURE_LIMITS_FOR_SCENARIO: StreamingJobCaptureLimits = { maxBytes: PRERECORDED_JOB_LIMITS.bytes }

/**
 * Throws an InputError if the scenario cannot be saved at `path`. Call it before the job runs. An existing file may be
 * overwritten only if it is the scenario of another prerecorded job.
 */
export function checkScenarioPathIsWritable(path: string, job?: Pick<StreamingJob, 'output'>): void {
  const problem = job && resolve(path) === resolve(job.output) ? 'is also the output folder' : findPathProblem(path)
  if (problem !== undefined) throw new InputError([{ path: '--scenario', text: `"${path}" ${problem}` }])
}

function findPathProblem(path: string): string | undefined {
  if (path === '' || /[\\/]$/.test(path)) return 'is not a file name'
  try {
    const existing = statSync(path, { throwIfNoEntry: false })
    if (existing?.isDirectory()) return 'is a folder; give a file name, such as job.json'
    if (existing && !(existing.isFile() && existing.size <= 4 * MAX_SCENARIO_CHARACTERS && isRecording(path)))
      return 'already exists and is not a recorded job; choose another name'
    accessSync(existing ? path : dirname(path), constants.W_OK)
    return undefined
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException
    return code === 'ENOENT' || code === 'ENOTDIR' ? 'is in a folder that does not exist' : 'cannot be written'
  }
}

function isRecording(path: string): boolean {
  try {
    const { config } = JSON.parse(readFileSync(path, 'utf8'))
    return (prerecordedJobOf(config) ?? config.recording) !== undefined
  } catch {
    return false
  }
}

/**
 * Returns the text of a scenario that replays finished jobs, and writes it to `path` if a path is given. If the job
 * cannot be stored, prints the reason on standard error and returns undefined.
 */
export function savePrerecordedJobScenario(
  chain: readonly CapturedJob[] | 'tooLarge',
  path: string | undefined,
  name?: string,
): string | undefined {
  try {
    if (chain === 'tooLarge') throw new UnsavableJobError(WHY_JOB_IS_TOO_LARGE)
    const text = formatScenario(withPrerecordedJobKeySteps(createPrerecordedChainScenario(chain, { name })))
    if (path !== undefined) writeOutputFile(path, text)
    return text
  } catch (error) {
    if (!(error instanceof UnsavableJobError)) throw error
    const isStale = path !== undefined && statSync(path, { throwIfNoEntry: false }) !== undefined
    const note = isStale ? ` The file ${path} still holds an earlier recording.` : ''
    console.error(`The output is complete, but no scenario was saved, because ${error.message}.${note}`)
    return undefined
  }
}

/**
 * Matches a JSON array of two strings that is spread over several lines. It cannot match inside the user's text,
 * because JSON escapes the line breaks in a string.
 */
const TWO_STRINGS = /\[\n *(".*"),\n *(".*")\n *\]/g

/** Formats a scenario with each key-value pair on one line. */
const formatScenario = (document: object): string =>
  `${JSON.stringify(document, null, 2).replace(TWO_STRINGS, '[$1, $2]')}\n`
