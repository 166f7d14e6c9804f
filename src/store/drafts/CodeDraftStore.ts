import * as v from 'valibot'
import { haveSameJsonText } from '../../engine/text/canonical.ts'
import type { TextStorage } from './browserStorage.ts'
import { DraftStore } from './DraftStore.ts'

export const draftFilesSchema = v.array(v.object({ name: v.string(), text: v.string() }))

/** Code with its input files. `files` is undefined until the user changes the input. */
export interface CodeDraft {
  readonly files?: readonly { readonly name: string; readonly text: string }[]
}

/** A draft that the editor no longer shows, for example after "Discard changes". */
export interface ArchivedCodeDraft<Draft> {
  readonly savedAt: Date
  readonly draft: Draft
}

/**
 * Input files with more characters than this are stored separately from the code. The code is then saved even if the
 * files exceed the browser's quota (about 5 million characters), and a keystroke does not save the files again.
 */
const MAX_INLINE_INPUT_LENGTH = 100_000

export const hasLargeInputFiles = ({ files = [] }: CodeDraft): boolean =>
  files.reduce((sum, { text }) => sum + text.length, 0) > MAX_INLINE_INPUT_LENGTH

/** Returns a draft as the list of earlier drafts stores it. */
export const withoutLargeInputFiles = <Draft extends CodeDraft>(draft: Draft): Draft =>
  hasLargeInputFiles(draft) ? { ...draft, files: undefined } : draft

type Stored<Draft> = Draft & { readonly hasSeparateInput?: true }

/** Saves the drafts of an editor for code and input files. A draft's id is the original code that the user edited. */
export class CodeDraftStore<Draft extends CodeDraft> {
  readonly #drafts: DraftStore<Stored<Draft>>
  readonly #inputs: DraftStore<CodeDraft['files']>
  /** The id of an earlier draft is the time at which it was saved, in milliseconds. */
  readonly #earlier: DraftStore<Draft>

  constructor(name: string, schema: v.GenericSchema<Draft>, storage?: () => TextStorage) {
    // Only validate the stored value. Parsing it would reorder its fields, and equal drafts would then have different
    // JSON.
    const parse = (stored: unknown) => (v.is(schema, stored) ? stored : undefined)
    this.#drafts = new DraftStore<Stored<Draft>>(`${name}Draft.`, parse, storage)
    this.#inputs = new DraftStore<CodeDraft['files']>(`${name}Input.`, v.parser(draftFilesSchema), storage)
    this.#earlier = new DraftStore(`${name}EarlierDraft.`, parse, storage)
  }

  read(id: string): Draft | undefined {
    const stored = this.#drafts.read(id)
    return stored?.hasSeparateInput ? { ...stored, hasSeparateInput: undefined, files: this.#inputs.read(id) } : stored
  }

  /**
   * Saves a draft.
   *
   * @param before the previous draft with this id. Large input files are not saved again if they have not changed.
   */
  write(id: string, draft: Draft, before?: Draft): void {
    if (!hasLargeInputFiles(draft)) {
      this.#inputs.delete(id)
      this.#drafts.write(id, draft)
      return
    }
    const isInputStored = draft.files === before?.files && this.#inputs.listIds().includes(id)
    // Delete the old input first. If the new input does not fit in the storage, a reload must not bring back the old
    // one.
    if (!isInputStored) this.#inputs.delete(id)
    this.#drafts.write(id, { ...draft, files: undefined, hasSeparateInput: true })
    if (!isInputStored) this.#inputs.write(id, draft.files)
  }

  /**
   * Returns the part of a draft that the browser could not save: `all` of it, or only the `input` files. `lostInput`
   * means that unsaved input files have already been lost in a page reload.
   */
  findUnsavedPart(id: string): 'all' | 'input' | 'lostInput' | undefined {
    if (this.#drafts.isUnsaved(id)) return 'all'
    if (this.#inputs.isUnsaved(id)) return 'input'
    return this.#drafts.read(id)?.hasSeparateInput && !this.#inputs.listIds().includes(id) ? 'lostInput' : undefined
  }

  delete(id: string): void {
    this.#drafts.delete(id)
    this.#inputs.delete(id)
  }

  watchOtherTabs(id: string, onChange: () => void): () => void {
    const stops = [this.#drafts, this.#inputs].map((store) =>
      store.watchOtherTabs((other) => other === id && onChange()),
    )
    return () => {
      for (const stop of stops) stop()
    }
  }

  /** Returns the earlier drafts, newest first. */
  listEarlier(): ArchivedCodeDraft<Draft>[] {
    return this.#earlier
      .listIds()
      .sort((a, b) => Number(b) - Number(a))
      .flatMap((id) => {
        const draft = this.#earlier.read(id)
        return draft ? [{ savedAt: new Date(Number(id)), draft }] : []
      })
  }

  /**
   * Adds a draft to the list of earlier drafts. Large input files are left out. Returns whether the browser stored the
   * draft.
   */
  keepAsEarlier(draft: Draft, savedAt_ms = Date.now()): boolean {
    const kept = withoutLargeInputFiles(draft)
    const duplicates = this.listEarlier().filter((other) => haveSameJsonText(other.draft, kept))
    if (duplicates.some(({ savedAt }) => savedAt.getTime() === savedAt_ms && this.#isEarlierStored(savedAt)))
      return true
    let time_ms = savedAt_ms
    while (this.#earlier.read(String(time_ms)) !== undefined) time_ms++
    const isStored = this.#earlier.write(String(time_ms), kept)
    // If the storage is full, a stored duplicate is the only copy that survives a reload.
    if (!isStored && duplicates.some(({ savedAt }) => this.#isEarlierStored(savedAt))) {
      this.#earlier.delete(String(time_ms))
      return true
    }
    for (const { savedAt } of duplicates) this.deleteEarlier(savedAt)
    return isStored
  }

  #isEarlierStored(savedAt: Date): boolean {
    return !this.#earlier.isUnsaved(String(savedAt.getTime()))
  }

  deleteEarlier(savedAt: Date): void {
    this.#earlier.delete(String(savedAt.getTime()))
  }
}
