import type { CodeMutation } from '../../../engine/scenario/codeMutations.ts'
import { recordedJobOf } from './schema.ts'

/** The `whyUnavailable` of a pseudocode line that changes the input of a command. */
export const whyRecordingForbidsMutation: NonNullable<CodeMutation['whyUnavailable']> = (config) =>
  recordedJobOf(Object(config))
    ? 'This change would give your commands other input, and a recorded job cannot run them again.'
    : undefined
