import { escapeDataFile } from '../../engine/input/dataFile.ts'
import { thrownErrorMessage } from '../../engine/text/errorMessage.ts'
import { readStreamUpTo } from '../../store/loading/readResponseText.ts'
import { readFileBytes, readTextFile } from '../../store/loading/readTextFile.ts'

export interface InputFileDraft {
  readonly name: string
  readonly text: string
}

/** The limit for the name of a MapReduce job's file. */
export const MAX_INPUT_NAME_LENGTH = 24

/** Turns the name of a file on disk into a valid HDFS file name that none of `files` has. */
function unusedFileName(wanted: string, files: readonly InputFileDraft[]): string {
  const cleaned = wanted.replace(/[^\w.-]/g, '_')
  const base =
    /^[A-Za-z]/.test(cleaned) && !cleaned.startsWith('part-r-') && !(cleaned in {}) ? cleaned : `file-${cleaned}`
  for (let copy = 1; ; copy++) {
    const suffix = copy === 1 ? '' : `-${copy}`
    const name = base.slice(0, MAX_INPUT_NAME_LENGTH - suffix.length) + suffix
    if (!files.some((file) => file.name === name)) return name
  }
}

/** Appends a file, and renames it if its name is invalid or taken. A .gz file is already decompressed. */
export function appendFileWithValidHdfsName(
  files: readonly InputFileDraft[],
  { name, text }: InputFileDraft,
): InputFileDraft[] {
  return [...files, { name: unusedFileName(name.replace(/\.gz$/, ''), files), text }]
}

/**
 * Appends a file and keeps its name, because a program may read the file by that name. If the name is taken, adds a
 * number.
 */
export function appendFileKeepingItsName(files: readonly InputFileDraft[], file: InputFileDraft): InputFileDraft[] {
  let { name } = file
  for (let copy = 2; files.some((other) => other.name === name); copy++)
    name = file.name.replace(/(\.[^.]*)?$/, `-${copy}$1`)
  return [...files, { ...file, name }]
}

/** Stops as soon as the content exceeds `maxBytes`, because a small file can expand to gigabytes. */
async function decompressGzipFile(file: File, maxBytes: number): Promise<File> {
  const content = await readStreamUpTo(file.stream().pipeThrough(new DecompressionStream('gzip')), maxBytes).catch(
    () => {
      throw new Error(`The browser could not decompress ${file.name}. Unpack the file, and open it again.`)
    },
  )
  if (content !== undefined) return new File([content], file.name)
  throw new Error(`${file.name} holds more than ${maxBytes / 1e6} MB of text, which is the limit.`)
}

/**
 * Reads the files that the user chose, one after another, and decompresses .gz files. Returns a message for each file
 * that cannot be read.
 *
 * @param isForPython a Python program can open its data files in any encoding, so they keep their bytes.
 */
export async function readChosenInputFiles(
  chosen: readonly File[],
  maxBytes: number,
  isForPython: boolean,
  onRead: (file: InputFileDraft) => void,
): Promise<string[]> {
  const messages: string[] = []
  for (const file of chosen) {
    try {
      const plain = file.name.endsWith('.gz') ? await decompressGzipFile(file, maxBytes) : file
      const isData = isForPython && !isPythonFileName(file)
      const text = isData ? escapeDataFile(await readFileBytes(plain, maxBytes)) : await readTextFile(plain, maxBytes)
      onRead({ name: file.name, text })
    } catch (thrown) {
      messages.push(thrownErrorMessage(thrown))
    }
  }
  return messages
}

export const isPythonFileName = ({ name }: { readonly name: string }): boolean => /\.py$/i.test(name)
