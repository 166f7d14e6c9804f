import * as v from 'valibot'

const draftSchema = v.object({
  id: v.string(),
  /** The built-in scenario that the code was edited from, or '' for a scenario from a link or a file. */
  example: v.string(),
  title: v.string(),
  /** The text in the editor, which may have an error. */
  text: v.string(),
  /** The code of the last run without errors. The editor shows the draft whenever a run of this code is open. */
  runSource: v.string(),
  /** The URL after `#` that opens that run. */
  runPath: v.pipe(v.string(), v.startsWith('/custom/')),
  /** Set by "Reset to the example". The editor then shows the draft only on request. */
  isSetAside: v.boolean(),
  savedAt_ms: v.number(),
})

/** Code that the user has typed. Only further typing replaces it: no link, file or example does. */
export type ProtocolDraft = Readonly<v.InferOutput<typeof draftSchema>>

/** Each draft has its own key, so that two browser tabs do not overwrite each other's drafts. */
const KEY_PREFIX = 'clusterscope.protocolDraft.'

/** The drafts that the browser's storage has refused. They last until the page is closed. */
const unsavedDrafts = new Map<string, ProtocolDraft>()

function readStoredDraft(key: string): ProtocolDraft[] {
  try {
    return [v.parse(draftSchema, JSON.parse(localStorage.getItem(key) ?? ''))]
  } catch {
    return []
  }
}

function listStorageKeys(): string[] {
  try {
    return Object.keys(localStorage).filter((key) => key.startsWith(KEY_PREFIX))
  } catch {
    return []
  }
}

/** Returns all drafts, newest first. */
export function listProtocolDrafts(): ProtocolDraft[] {
  const stored = listStorageKeys().flatMap(readStoredDraft)
  return [...stored.filter(({ id }) => !unsavedDrafts.has(id)), ...unsavedDrafts.values()].sort(
    (a, b) => b.savedAt_ms - a.savedAt_ms,
  )
}

/** Returns whether the draft will survive a reload. */
export function saveProtocolDraft(draft: ProtocolDraft): boolean {
  try {
    localStorage.setItem(KEY_PREFIX + draft.id, JSON.stringify(draft))
    unsavedDrafts.delete(draft.id)
    return true
  } catch {
    unsavedDrafts.set(draft.id, draft)
    return false
  }
}

export function deleteProtocolDraft({ id }: ProtocolDraft): void {
  unsavedDrafts.delete(id)
  if (listStorageKeys().includes(KEY_PREFIX + id)) localStorage.removeItem(KEY_PREFIX + id)
}

export function createProtocolDraft(fields: Omit<ProtocolDraft, 'id' | 'isSetAside' | 'savedAt_ms'>): ProtocolDraft {
  const id = crypto.getRandomValues(new Uint32Array(2)).join('-')
  return { ...fields, id, isSetAside: false, savedAt_ms: Date.now() }
}
