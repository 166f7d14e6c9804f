import { readFile, stat } from 'node:fs/promises'
import { basename } from 'node:path'
import { remapUserActionsByEventName } from '../engine/run/realignActions.ts'
import { MAX_SCENARIO_CHARACTERS } from '../engine/scenario/parse.ts'
import type { Scenario } from '../engine/scenario/scenario.ts'
import { formatErrorLines, type ValidationError } from '../engine/scenario/validationError.ts'
import type { ScenarioLintWarning } from '../engine/scenario/warning.ts'
import { decodeTextFile, decodeToUtf8 } from '../engine/text/decode.ts'
import { formatMigratedAction, migrateLegacyUserActions } from '../protocols/migrateBranch.ts'
import { prepareScenario } from '../protocols/prepareScenario.ts'
import { readScenario } from '../protocols/readScenario.ts'
import { getLoadedProtocol } from '../protocols/registry.ts'
import { findScenarioWarnings } from '../protocols/scenarioWarnings.ts'
import { formatDidYouMean } from './arguments.ts'
import { listBuiltInScenarioNames, resolveInputPath, resolvePublicFile } from './installation.ts'

/** Limits the output, because a generated file can repeat one mistake thousands of times. */
const MAX_PRINTED_WARNINGS = 20

function printScenarioWarnings(warnings: readonly ScenarioLintWarning[]): void {
  for (const line of formatErrorLines(warnings.slice(0, MAX_PRINTED_WARNINGS))) console.error(`Warning: ${line}`)
  if (warnings.length > MAX_PRINTED_WARNINGS)
    console.error(`Only the first ${MAX_PRINTED_WARNINGS} of ${warnings.length} warnings are shown.`)
}

/** Thrown for invalid input, before anything has been written to standard output. */
export class InputError extends Error {
  readonly faults: readonly ValidationError[]

  constructor(faults: readonly ValidationError[]) {
    super(formatErrorLines(faults).join('\n'))
    this.faults = faults.map(({ path, text }) => ({ path, text }))
  }
}

/**
 * Reads the text of a file, or of standard input for `-`, and detects its encoding. Notes about the encoding go to
 * standard error. Throws an InputError if the input cannot be read or has more than `max` bytes.
 */
export async function readInputText(file: string, max: number = MAX_SCENARIO_CHARACTERS): Promise<string> {
  return requireDecoded(file, decodeTextFile(await readBytes(file, max))).text
}

/** Like `readInputText`, but returns the text as UTF-8 bytes. */
export async function readInputAsUtf8(file: string, max: number): Promise<Uint8Array> {
  return requireDecoded(file, decodeToUtf8(await readBytes(file, max))).bytes
}

type DecodeSuccess = { readonly ok: true; readonly note: string | undefined }
type DecodeFailure = { readonly ok: false; readonly why: string }

function requireDecoded<D extends DecodeSuccess | DecodeFailure>(file: string, decoded: D): Extract<D, DecodeSuccess> {
  const path = file === '-' ? 'standard input' : file
  if (!decoded.ok) throw new InputError([{ path, text: decoded.why }])
  if (decoded.note !== undefined) console.error(`${path}: ${decoded.note}`)
  return decoded as Extract<D, DecodeSuccess>
}

async function readBytes(file: string, max: number): Promise<Buffer<ArrayBuffer>> {
  if (file === '-') return readStandardInput(max)
  try {
    const path = resolveInputPath(file)
    const { size } = await stat(path)
    if (size > max) throw inputTooLargeError(file, size, max)
    return await readFile(path)
  } catch (error) {
    if (error instanceof InputError) throw error
    throw new InputError([{ path: file, text: describeReadError(file, (error as NodeJS.ErrnoException).code) }])
  }
}

function describeReadError(file: string, code: string | undefined): string {
  if (code === 'EISDIR') return 'this is a folder, not a file'
  if (code === 'EACCES') return 'you do not have permission to read this file'
  if (code !== 'ENOENT') return `the file cannot be read (${code})`
  // Suggest a built-in scenario only for a plain name. A path that contains a folder must mean one of the user's files.
  const question = file.includes('/')
    ? undefined
    : formatDidYouMean(basename(file, '.json'), listBuiltInScenarioNames())
  return `file not found${question === undefined ? '' : `. ${question}`}`
}

/** Reads all of standard input. Throws an InputError if it has more than `max` bytes. */
async function readStandardInput(max: number): Promise<Buffer<ArrayBuffer>> {
  const chunks: Buffer[] = []
  let size = 0
  for await (const chunk of process.stdin as AsyncIterable<Buffer>) {
    size += chunk.length
    if (size > max) throw inputTooLargeError('standard input', size, max)
    chunks.push(chunk)
  }
  return Buffer.concat(chunks)
}

export function inputTooLargeError(name: string, size: number, max: number): InputError {
  const limit = max / 1e6
  return new InputError([
    { path: name, text: `the input is too large (at least ${Math.round(size / 1e6)} MB); the limit is ${limit} MB` },
  ])
}

/**
 * The clock for the time limit of user functions. It measures CPU time, so a correct function does not time out just
 * because the machine is busy.
 */
const cpuTime_ms = (): number => process.cpuUsage().user / 1000

/**
 * Parses and prepares the scenario in `source`. Throws an InputError with all validation errors, and writes warnings to
 * standard error.
 *
 * With `hasTimeLimit`, each function that the user wrote (such as map or reduce) has a time limit. The limit applies to
 * the total time of all its tasks, so use it only in a process that runs one job once.
 */
export async function loadScenarioFromText(
  source: string,
  { printsWarnings = true, hasTimeLimit = false } = {},
): Promise<Scenario> {
  const parsed = await readScenario(source)
  if (!parsed.ok) throw new InputError(parsed.faults)
  if (printsWarnings) printScenarioWarnings(findScenarioWarnings(parsed.scenario, source))
  const prepared = await prepareScenario(parsed.scenario, {
    readFile: (name) => readInputText(resolvePublicFile(name)),
    now: hasTimeLimit ? cpuTime_ms : undefined,
  })
  const { scenario, migrated } = await migrateLegacyUserActions(prepared)
  for (const action of migrated) console.error(formatMigratedAction(action))
  const placed = remapUserActionsByEventName(getLoadedProtocol(scenario.lab), scenario)
  for (const { at_step, at_event = 'its message' } of placed.strays) {
    console.error(
      `Could not reproduce the saved run exactly: an action was saved after the event ${at_event}, which no longer occurs. The action stays at step ${at_step}.`,
    )
  }
  return placed.scenario
}
