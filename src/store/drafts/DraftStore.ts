import {
  requestPersistentStorage,
  type StorageRefusalNotice,
  type TextStorage,
  writeToStorage,
} from './browserStorage.ts'

/** The values that the browser has refused to store, by storage key. They last until the page is closed. */
export const unsavedDrafts = new Map<string, { readonly text: string; readonly warnsOnUnload: boolean }>()

function warnBeforeUnload(event: Event): void {
  if ([...unsavedDrafts.values()].some(({ warnsOnUnload }) => warnsOnUnload)) event.preventDefault()
}

/** Returns undefined if `action` throws. Any use of the browser's storage throws if the user has blocked it. */
function attempt<Result>(action: () => Result): Result | undefined {
  try {
    return action()
  } catch {
    return undefined
  }
}

export const listStorageKeys = (storage: () => TextStorage): string[] =>
  attempt(() => Array.from({ length: storage().length }, (_, i) => storage().key(i) ?? '')) ?? []

/**
 * Saves one kind of unfinished work, such as edited code, in the browser's storage. Each draft is stored as JSON under
 * its own key, `clusterscope.<prefix><id>`, so that two tabs do not overwrite each other's drafts.
 */
export class DraftStore<Draft> {
  readonly #prefix: string
  readonly #parse: (stored: unknown) => Draft | undefined
  readonly #storage: () => TextStorage

  /** @param parse throws or returns undefined if the stored value is damaged. */
  constructor(
    prefix: string,
    parse: (stored: unknown) => Draft | undefined,
    storage = (): TextStorage => localStorage,
  ) {
    this.#prefix = `clusterscope.${prefix}`
    this.#parse = parse
    this.#storage = storage
  }

  keyOf(id: string): string {
    return this.#prefix + id
  }

  read(id: string): Draft | undefined {
    const unsaved = unsavedDrafts.get(this.keyOf(id))
    return unsaved ? attempt(() => this.#parse(JSON.parse(unsaved.text))) : this.readSaved(id)
  }

  /** Like `read`, but ignores a value that the browser has refused to store. */
  readSaved(id: string): Draft | undefined {
    return attempt(() => this.#parse(JSON.parse(this.#storage().getItem(this.keyOf(id)) ?? '')))
  }

  listIds(): string[] {
    const keys = new Set([...unsavedDrafts.keys(), ...listStorageKeys(this.#storage)])
    return [...keys].filter((key) => key.startsWith(this.#prefix)).map((key) => key.slice(this.#prefix.length))
  }

  /**
   * Returns whether the value will survive a reload. If not, a notice tells the user.
   *
   * @param isOwnWork whether the user wrote the value. The browser is then asked to keep it, and asks for confirmation
   * before it closes the page with the value unsaved.
   */
  write(id: string, draft: Draft, isOwnWork = true, notice?: StorageRefusalNotice | 'alreadyShown'): boolean {
    const [key, text] = [this.keyOf(id), JSON.stringify(draft)]
    // The notice is not repeated at every keystroke.
    if (writeToStorage(this.#storage, key, text, unsavedDrafts.has(key) ? 'alreadyShown' : notice)) {
      unsavedDrafts.delete(key)
      if (isOwnWork && this.#storage() !== attempt(() => sessionStorage)) requestPersistentStorage()
      return true
    }
    unsavedDrafts.set(key, { text, warnsOnUnload: isOwnWork })
    globalThis.addEventListener?.('beforeunload', warnBeforeUnload)
    return false
  }

  /** Whether the last `write` of this value was refused. */
  isUnsaved(id: string): boolean {
    return unsavedDrafts.has(this.keyOf(id))
  }

  delete(id: string): void {
    unsavedDrafts.delete(this.keyOf(id))
    attempt(() => this.#storage().removeItem(this.keyOf(id)))
  }

  /**
   * Calls `onChange` whenever another tab writes a value, until the returned function is called. An editor must show
   * that value, or its next edit would overwrite it.
   */
  watchOtherTabs(onChange: (id: string) => void): () => void {
    const listener = ({ key, newValue }: StorageEvent) => {
      if (key?.startsWith(this.#prefix) && newValue !== null && !unsavedDrafts.has(key))
        onChange(key.slice(this.#prefix.length))
    }
    addEventListener('storage', listener)
    return () => removeEventListener('storage', listener)
  }
}

/** Every value in `localStorage`, unvalidated. Its ids are whole keys, without `clusterscope.`. */
export const storedValues = new DraftStore('', (value) => value)

export const createDraftId = (): string => crypto.getRandomValues(new Uint32Array(2)).join('-')
