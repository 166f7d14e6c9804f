import * as v from 'valibot'
import { type CodeDraft, CodeDraftStore, draftFilesSchema } from '../../../store/drafts/CodeDraftStore.ts'

/** Changes that the user has typed but not run. They may be invalid. */
export interface SparkProgramDraft extends CodeDraft {
  readonly program: string
}

/**
 * Each draft is stored under the text of the original program, so drafts of different programs never overwrite each
 * other.
 */
export const sparkProgramDraftStore = new CodeDraftStore<SparkProgramDraft>(
  'spark',
  v.object({ program: v.string(), files: v.optional(draftFilesSchema) }),
)
