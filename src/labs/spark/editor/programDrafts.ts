import * as v from 'valibot'

const draftSchema = v.object({
  program: v.string(),
  /** Undefined until the user changes the input. */
  files: v.optional(v.array(v.object({ name: v.string(), text: v.string() }))),
})

/** Changes that the user has typed but not run. They may be invalid. */
export type ProgramDraft = Readonly<v.InferOutput<typeof draftSchema>>

/** A draft's key ends with the program that it was edited from, so a link to another program never replaces it. */
const KEY_PREFIX = 'clusterscope.sparkDraft.'

/** The drafts that the browser's storage has refused. They last until the page is closed. */
const unsavedDrafts = new Map<string, ProgramDraft | undefined>()

export function loadProgramDraft(original: string): ProgramDraft | undefined {
  if (unsavedDrafts.has(original)) return unsavedDrafts.get(original)
  try {
    return v.parse(draftSchema, JSON.parse(localStorage.getItem(KEY_PREFIX + original) ?? ''))
  } catch {
    return undefined
  }
}

/** Saves a draft, or deletes it if `draft` is undefined. Returns whether the change will survive a reload. */
export function saveProgramDraft(original: string, draft: ProgramDraft | undefined): boolean {
  try {
    if (draft === undefined) localStorage.removeItem(KEY_PREFIX + original)
    else localStorage.setItem(KEY_PREFIX + original, JSON.stringify(draft))
    unsavedDrafts.delete(original)
    return true
  } catch {
    unsavedDrafts.set(original, draft)
    return false
  }
}
