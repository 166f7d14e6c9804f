import {
  chmodSync,
  copyFileSync,
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  realpathSync,
  rmSync,
  statSync,
  symlinkSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, dirname, isAbsolute, join, normalize, resolve, sep } from 'node:path'
import { distinctItems, findByName, maxOverItems } from '../../../engine/text/collections.ts'
import { InputError } from '../../../library/inputError.ts'
import type {
  FileShippedToTasks,
  StreamingCommand,
  StreamingJob,
} from '../../../protocols/mapreduce/streaming/streamingJob.ts'
import { isWindows, withForwardSlashes } from '../../platform.ts'
import { runAndWrapWriteErrors } from './byteBuffer.ts'
import { findTaskProgram, isRegularFile } from './findProgram.ts'

/**
 * A job's temporary folder. It holds copies of the files from `-file` and `-files`, the tasks' working directories, and
 * the sorted map output.
 */
export class StreamingWorkspace {
  readonly #root: string
  readonly #shipped: string
  /** The largest number of leading `..` segments in the name of a copied file. It is 1 for `../mapper.py`. */
  #maxParentSteps = 0
  #nextName = 0
  /** The names of the copied files, relative to a working directory. */
  readonly #names: string[] = []

  constructor() {
    this.#root = runAndWrapWriteErrors(tmpdir(), () => mkdtempSync(resolve(tmpdir(), 'clusterscope-streaming-')))
    this.#shipped = join(this.#root, 'files')
  }

  readonly newTemporaryPath = (): string => join(this.#root, String(this.#nextName++))

  /** Copies the files, so that they can be made executable without changing the originals. */
  ship(files: readonly FileShippedToTasks[], folder: string): void {
    this.#maxParentSteps = maxOverItems(files, ({ name }) => name.split('/').lastIndexOf('..') + 1, 0)
    for (const { path, name } of files) {
      if (this.#names.includes(name)) continue
      const source = resolve(folder, path)
      const copy = join(this.#workingDirectoryIn(this.#shipped), name)
      try {
        copyAsExecutable(source, copy)
      } catch (error) {
        const text = existsSync(source) ? `it cannot be copied (${(error as Error).message})` : 'file not found'
        throw new InputError([{ path: `-file ${path}`, text }])
      }
      this.#names.push(name)
    }
  }

  /**
   * Runs `task` with two new folders: a working directory that has links to the job's files, and a folder for TMPDIR.
   */
  async withTaskFolders<T>(task: (workingDirectory: string, temporary: string) => Promise<T>): Promise<T> {
    const root = this.newTemporaryPath()
    const workingDirectory = this.#workingDirectoryIn(root)
    const temporary = this.newTemporaryPath()
    runAndWrapWriteErrors(root, () => {
      for (const path of [workingDirectory, temporary]) mkdirSync(path, { recursive: true })
      for (const name of this.#names) {
        const [copy, link] = [join(this.#workingDirectoryIn(this.#shipped), name), join(workingDirectory, name)]
        mkdirSync(dirname(link), { recursive: true })
        // Windows lets only administrators create symbolic links.
        if (isWindows()) cpSync(copy, link, { recursive: true })
        else symlinkSync(copy, link)
      }
    })
    const result = await task(workingDirectory, temporary)
    for (const path of [root, temporary]) removeFolder(path)
    return result
  }

  remove(): void {
    removeFolder(this.#root)
  }

  /**
   * Returns a working directory that is deep enough below `root` for a path such as `../mapper.py` to stay in `root`.
   */
  #workingDirectoryIn(root: string): string {
    return join(root, 'task/'.repeat(this.#maxParentSteps))
  }
}

/** Removes a folder. It retries on failure, because a process that was just killed may still create a file there. */
const removeFolder = (path: string): void => rmSync(path, { recursive: true, force: true, maxRetries: 3 })

function copyAsExecutable(source: string, copy: string): void {
  if (statSync(source).isDirectory()) {
    const names = readdirSync(source)
    mkdirSync(copy, { recursive: true })
    for (const name of names) copyAsExecutable(join(source, name), join(copy, name))
    return
  }
  if (!isRegularFile(source)) throw new Error(`${source} is not a regular file`)
  mkdirSync(dirname(copy), { recursive: true })
  copyFileSync(source, copy)
  chmodSync(copy, 0o700)
}

/** Converts a path in a command to the form in which the job's files are named, such as `src/mapper.py`. */
export const normalizeTaskPath = (path: string): string => withForwardSlashes(normalize(path))

/** Returns the file from `-file` or `-files` that `word`, a path in a command, refers to. */
export function findShippedFileByCommandPath(
  files: readonly FileShippedToTasks[],
  word: string,
  folder: string,
): FileShippedToTasks | undefined {
  const locate = (path: string) => (existsSync(path) ? realpathSync(path) : path)
  return (
    findByName(files, normalizeTaskPath(word)) ??
    files.find(({ path }) => locate(resolve(folder, path)) === locate(resolve(folder, word)))
  )
}

/**
 * Rewrites each command whose program was passed to `-file` or `-files`, so that it runs the copy in the task's working
 * directory instead of the original. Hadoop does the same.
 */
export function rewriteCommandsToUseShippedFiles(job: StreamingJob, folder: string): StreamingJob {
  const [mapper, combiner, reducer] = [job.mapper, job.combiner, job.reducer].map((command) => {
    if (command === undefined) return undefined
    const [program, ...args] = command.argv
    const file = program === basename(program) ? undefined : findShippedFileByCommandPath(job.files, program, folder)
    return file === undefined ? command : { ...command, argv: [`./${file.name}`, ...args] as const }
  })
  return { ...job, mapper, combiner, reducer }
}

/**
 * Returns the local files that a command names by a relative path, but that a task on a cluster would not find at that
 * path, because `-file` or `-files` does not put them there.
 */
export function findNeededButUnshippedFiles(job: StreamingJob, folder: string): FileShippedToTasks[] {
  const searchPath = job.environment.PATH ?? process.env.PATH
  // An installed program such as `sort` must not be replaced by a local file that happens to have the same name.
  const isInstalled = (word: string) => word === basename(word) && findTaskProgram(word, sep, searchPath) !== undefined
  const isShipped = (path: string) => job.files.some(({ name }) => path === name || path.startsWith(`${name}/`))
  const paths = [job.mapper, ...(job.reducers > 0 ? [job.combiner, job.reducer] : [])]
    .flatMap(wordsOfCommand)
    .filter((word) => !isAbsolute(word) && isRegularFile(resolve(folder, word)) && !isInstalled(word))
    .map(normalizeTaskPath)
  return distinctItems(paths)
    .filter((path) => !isShipped(path))
    .map((path) => ({ path, name: path }))
}

/**
 * Returns a command's arguments, and also the words inside each argument. For example, the result for `bash -c "python3
 * mapper.py | sort"` includes `mapper.py`.
 */
export function wordsOfCommand(command: StreamingCommand | undefined): string[] {
  return (command?.argv ?? []).flatMap((argument) => [argument, ...argument.split(/[\s;|&<=()'"]+/)])
}
