import * as v from 'valibot'
import { type CodeDraft, CodeDraftStore, draftFilesSchema } from '../../../store/drafts/CodeDraftStore.ts'

/** Changes that the user has typed but not run. They may be invalid. */
export interface SparkProgramDraft extends CodeDraft {
  readonly program: string
}

/** The id of a draft is the program that it was edited from, so a link to another program never replaces it. */
export const sparkProgramDraftStore = new CodeDraftStore<SparkProgramDraft>(
  'spark',
  v.object({ program: v.string(), files: v.optional(draftFilesSchema) }),
)
