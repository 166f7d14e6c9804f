import type { Lock } from '../../../store/drafts/passwordLock.ts'
import { CLASS_WORK_FORMATS, type ClassWork } from './classWork.ts'
import { type StorageProblem, StoredValue } from './StoredValue.ts'

export type StorageStatus = 'loading' | 'saving' | 'saved' | StorageProblem

/** The stored work on one assignment. Each part is stored separately, so that a decision does not rewrite the hand-ins. */
export class StoredClassWork {
  readonly #parts: { readonly [Part in keyof ClassWork]: StoredValue<ClassWork[Part]> }
  readonly #onChange: (work: StoredClassWork) => void
  readonly #otherTabs: BroadcastChannel
  #lastOperation = Promise.resolve()
  #isLoaded = false

  constructor(assignmentId: string, onChange: (work: StoredClassWork) => void) {
    const createPart = <Part extends keyof ClassWork>(part: Part) =>
      new StoredValue(`${part}/${assignmentId}`, CLASS_WORK_FORMATS[part])
    this.#parts = { files: createPart('files'), classList: createPart('classList'), decisions: createPart('decisions') }
    this.#onChange = onChange
    this.#otherTabs = new BroadcastChannel(`clusterscope.grading/${assignmentId}`)
    this.#otherTabs.addEventListener('message', () => void this.synchronize())
  }

  get value(): ClassWork {
    const { files, classList, decisions } = this.#parts
    return { files: files.value, classList: classList.value, decisions: decisions.value }
  }

  get hasUnsavedChanges(): boolean {
    return Object.values(this.#parts).some(({ hasUnsavedChanges }) => hasUnsavedChanges)
  }

  get status(): StorageStatus {
    const problem = Object.values(this.#parts).find((part) => part.problem)?.problem
    return problem ?? (!this.#isLoaded ? 'loading' : this.hasUnsavedChanges ? 'saving' : 'saved')
  }

  get missingLock(): Lock | undefined {
    return Object.values(this.#parts).find((part) => part.missingLock)?.missingLock
  }

  change<Part extends keyof ClassWork>(part: Part, apply: (value: ClassWork[Part]) => ClassWork[Part]): void {
    this.#parts[part].change(apply)
    this.#onChange(this)
    void this.synchronize()
  }

  /** Stores this tab's changes, and reads those of other tabs. */
  synchronize(): Promise<void> {
    return this.#enqueue(async () => {
      let hasWritten = false
      for (const part of Object.values(this.#parts)) hasWritten = (await part.synchronize()) || hasWritten
      this.#isLoaded = true
      if (hasWritten) this.#otherTabs.postMessage('changed')
    })
  }

  async delete(): Promise<void> {
    await this.#enqueue(async () => {
      await Promise.all(Object.values(this.#parts).map((part) => part.delete()))
      this.#otherTabs.postMessage('changed')
    })
    await this.synchronize()
  }

  #enqueue(operation: () => Promise<void>): Promise<void> {
    this.#lastOperation = this.#lastOperation.then(operation).then(() => this.#onChange(this))
    return this.#lastOperation
  }
}
