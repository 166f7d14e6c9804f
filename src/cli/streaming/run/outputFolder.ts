import { lstatSync, mkdirSync, renameSync, rmdirSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join, toNamespacedPath } from 'node:path'
import { InputError } from '../../../library/inputError.ts'
import { runAndWrapWriteErrors } from './byteBuffer.ts'

export const formatOutputPartFileName = (task: number): string => `part-${String(task).padStart(5, '0')}`

/** The job's output folder. As in Hadoop, the part files stay in `_temporary` until the whole job has succeeded. */
export class StreamingOutputFolder {
  readonly #path: string
  readonly #temporary: string
  /** The outermost folder that did not exist before the job. */
  readonly #firstCreated: string

  /** Creates the folder. Throws an InputError if it exists. `name` is the path as the user typed it. */
  constructor(path: string, name: string) {
    if (runAndWrapWriteErrors(name, () => lstatSync(path, { throwIfNoEntry: false })) !== undefined) {
      const text = 'this path already exists, and Hadoop never overwrites output. Delete it or choose another name.'
      throw new InputError([{ path: `-output ${name}`, text }])
    }
    this.#path = path
    this.#temporary = join(path, '_temporary')
    this.#firstCreated = runAndWrapWriteErrors(name, () => {
      const firstParent = mkdirSync(dirname(path), { recursive: true })
      // Without `recursive`, this fails if another job has just created the same folder.
      mkdirSync(path)
      mkdirSync(this.#temporary)
      return firstParent ?? path
    })
  }

  pathOfPart(task: number): string {
    return join(this.#temporary, formatOutputPartFileName(task))
  }

  commit(partFiles: readonly string[]): void {
    runAndWrapWriteErrors(this.#path, () => {
      for (const name of partFiles) renameSync(join(this.#temporary, name), join(this.#path, name))
      rmdirSync(this.#temporary)
      writeFileSync(join(this.#path, '_SUCCESS'), '')
    })
  }

  /** Removes the folder, and the parent folders that were created for it. */
  discard(): void {
    rmSync(this.#path, { recursive: true, force: true, maxRetries: 3 })
    try {
      // On Windows, `mkdirSync` may return a path with the prefix `\\?\`, so both paths are compared in that form.
      const last = toNamespacedPath(this.#firstCreated)
      for (let path = this.#path; toNamespacedPath(path) !== last; path = dirname(path)) rmdirSync(dirname(path))
    } catch {
      // Another program has put files into the parent folder, so the folder must stay.
    }
  }
}
