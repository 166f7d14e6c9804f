/** Releases before version 1.0 stored all job drafts under this key, in one list of `[id, draft]`. */
export const JOB_DRAFT_LIST_KEY = 'jobDrafts'

/** A draft that the editor shows has the `id` of its job. A draft that the user has replaced has a time instead. */
export type JobDraftPlace = { readonly id: string } | { readonly savedAt_ms: number }

/** Returns undefined if the entry is damaged. The draft is not validated yet. */
export function upgradeJobDraftListEntry(entry: unknown): { place: JobDraftPlace; draft: unknown } | undefined {
  const [id, draft] = Array.isArray(entry) ? entry : []
  if (typeof id !== 'string') return undefined
  const time = /^earlier (.*)/.exec(id)?.[1]
  return { place: time === undefined ? { id } : { savedAt_ms: Number(time) || 0 }, draft }
}
