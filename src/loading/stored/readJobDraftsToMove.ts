import * as v from 'valibot'
import {
  JOB_DRAFT_LIST_KEY,
  type JobDraftPlace,
  upgradeJobDraftListEntry,
} from '../../upgrade/stored/upgradeJobDraftList.ts'

/** The job drafts that are stored under another key than the editor's, and that the editor must therefore move. */
interface JobDraftsToMove<Draft> {
  /** The storage key of the list that holds the drafts. */
  readonly key: string
  readonly drafts: readonly { readonly place: JobDraftPlace; readonly draft: Draft }[]
  /** The entries of that list that are not valid drafts, as they are stored. */
  readonly damaged: readonly unknown[]
}

/** Returns undefined if the storage has no such drafts. */
export function readJobDraftsToMove<Draft>(
  read: (key: string) => unknown,
  schema: v.GenericSchema<Draft>,
): JobDraftsToMove<Draft> | undefined {
  const stored = read(JOB_DRAFT_LIST_KEY)
  if (stored === undefined) return undefined
  const drafts: { place: JobDraftPlace; draft: Draft }[] = []
  const damaged: unknown[] = []
  for (const entry of Array.isArray(stored) ? stored : [stored]) {
    const upgraded = upgradeJobDraftListEntry(entry)
    if (upgraded && v.is(schema, upgraded.draft)) drafts.push({ place: upgraded.place, draft: upgraded.draft })
    else damaged.push(entry)
  }
  return { key: JOB_DRAFT_LIST_KEY, drafts, damaged }
}
