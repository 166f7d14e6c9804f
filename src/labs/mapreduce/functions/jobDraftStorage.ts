import * as v from 'valibot'
import { isSameDraft, type JobEditorDraft } from './jobDraft.ts'

/** A draft that an example or "Discard changes" has replaced. */
export interface EarlierJobDraft {
  readonly savedAt: Date
  readonly draft: JobEditorDraft
}

const STORAGE_KEY = 'clusterscope.jobDrafts'
/** The key of an earlier draft is this prefix and a time in milliseconds. */
const EARLIER_PREFIX = 'earlier '
const MAX_STORED_DRAFTS = 15
/** Browsers store about 5 million characters per site, and lecture drafts need that space too. */
const MAX_STORED_INPUT_LENGTH = 100_000

const optionalText = v.exactOptional(v.string())
const optionalCount = v.exactOptional(v.pipe(v.number(), v.integer(), v.minValue(1)))
const jobFields = v.object({
  name: optionalText,
  map: v.string(),
  combine: optionalText,
  reduce: v.string(),
  partition: optionalText,
  compare: optionalText,
  reducers: optionalCount,
  repeat: optionalCount,
})
const draftFields = v.object({
  jobs: v.pipe(v.array(jobFields), v.minLength(1)),
  files: v.optional(v.array(v.object({ name: v.string(), text: v.string() }))),
  partitioner: v.optional(v.picklist(['hash', 'text', 'firstLetter'])),
  isCombinerOff: v.optional(v.boolean()),
})
const storedDrafts = v.array(v.tuple([v.string(), draftFields]))

/** The drafts of this visit. They remain available if the browser's storage is full or disabled. */
const draftsInMemory = new Map<string, JobEditorDraft>()

function readStoredDrafts(): [string, JobEditorDraft][] {
  try {
    const parsed: unknown = JSON.parse(localStorage.getItem(STORAGE_KEY) ?? '[]')
    // Return the parsed value instead of the schema's output, because drafts are compared as JSON, in field order.
    return v.is(storedDrafts, parsed) ? parsed : []
  } catch {
    return []
  }
}

/** Returns the edits that the user has not run yet. `key` identifies the job that was being edited. */
export function loadJobDraft(key: string): JobEditorDraft | undefined {
  return draftsInMemory.get(key) ?? new Map(readStoredDrafts()).get(key)
}

/**
 * Saves a draft, or deletes it if `draft` is undefined. Returns whether all of it will survive a reload. A draft with
 * large input files is stored without these files.
 */
export function saveJobDraft(key: string, draft: JobEditorDraft | undefined): boolean {
  const entries = readStoredDrafts().filter(([other]) => other !== key)
  if (draft === undefined) draftsInMemory.delete(key)
  else draftsInMemory.set(key, draft)
  const stored = draft && withoutLargeFiles(draft)
  if (stored !== undefined) entries.push([key, stored])
  try {
    localStorage.setItem(STORAGE_KEY, JSON.stringify(entries.slice(-MAX_STORED_DRAFTS)))
    return stored === draft
  } catch {
    return false
  }
}

/** Returns the earlier drafts of all jobs, newest first. */
export function listEarlierJobDrafts(): EarlierJobDraft[] {
  return [...new Map([...readStoredDrafts(), ...draftsInMemory])]
    .filter(([key]) => key.startsWith(EARLIER_PREFIX))
    .map(([key, draft]) => ({ savedAt: new Date(Number(key.slice(EARLIER_PREFIX.length))), draft }))
    .sort((a, b) => b.savedAt.getTime() - a.savedAt.getTime())
}

export function keepAsEarlierJobDraft(draft: JobEditorDraft): void {
  if (listEarlierJobDrafts().some((earlier) => isSameDraft(earlier.draft, draft))) return
  saveJobDraft(`${EARLIER_PREFIX}${Date.now()}`, draft)
}

function withoutLargeFiles(draft: JobEditorDraft): JobEditorDraft {
  const length = (draft.files ?? []).reduce((sum, { text }) => sum + text.length, 0)
  return length > MAX_STORED_INPUT_LENGTH ? { ...draft, files: undefined } : draft
}
