import { readFile, stat } from 'node:fs/promises'
import { basename } from 'node:path'
import { MAX_SCENARIO_CHARACTERS } from '../engine/scenario/parse.ts'
import { formatDidYouMean } from '../engine/text/didYouMean.ts'
import { InputError } from '../library/inputError.ts'
import { listBuiltInScenarioNames } from '../library/packageFiles.ts'
import { decodeText, NOT_UTF8_TEXT } from '../loading/decodeText.ts'
import { resolveInputPath } from './installation.ts'

/**
 * Reads the text of a file, or of standard input for `-`. Throws an InputError if the input cannot be read or has more
 * than `max` bytes.
 */
export async function readInputText(file: string, max: number = MAX_SCENARIO_CHARACTERS): Promise<string> {
  return decodeText(await readInputBytes(file, max)) ?? rejectAsNotText(file)
}

export function rejectAsNotText(file: string): never {
  throw new InputError([{ path: file === '-' ? 'standard input' : file, text: NOT_UTF8_TEXT }])
}

export async function readInputBytes(file: string, max: number): Promise<Buffer<ArrayBuffer>> {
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

export function describeReadError(file: string, code: string | undefined): string {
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
