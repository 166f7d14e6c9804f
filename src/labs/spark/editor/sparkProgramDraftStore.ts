import * as v from 'valibot'
import type { SparkProgramLanguage } from '../../../protocols/spark/python/programLanguage.ts'
import { type CodeDraft, CodeDraftStore, draftFilesSchema } from '../../../store/drafts/CodeDraftStore.ts'

/** Changes that the user has typed but not run. They may be invalid. */
export interface SparkProgramDraft extends CodeDraft {
  readonly program: string
  /** If this is missing, the language is detected from the program. */
  readonly language?: SparkProgramLanguage
  /** The command-line arguments of a Python program, separated by spaces. */
  readonly arguments?: string
  /** The file that a Python program came from, for messages. */
  readonly fileName?: string
}

/**
 * Each draft is stored under the text of the original program, so drafts of different programs never overwrite each
 * other.
 */
export const sparkProgramDraftStore = new CodeDraftStore<SparkProgramDraft>(
  'spark',
  v.object({
    program: v.string(),
    language: v.optional(v.picklist(['javascript', 'python'])),
    arguments: v.optional(v.string()),
    fileName: v.optional(v.string()),
    files: v.optional(draftFilesSchema),
  }),
)
