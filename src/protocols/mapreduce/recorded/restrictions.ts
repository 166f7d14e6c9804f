import type { MutablePseudocodeLine } from '../../../engine/scenario/codeMutations.ts'
import { fieldsOf } from '../../../engine/text/fields.ts'
import { prerecordedJobOf } from './schema.ts'

/** Explains why a pseudocode line cannot be changed in a prerecorded job. Returns undefined for any other job. */
export const mutationRefusalIfJobIsPrerecorded: NonNullable<MutablePseudocodeLine['whyUnavailable']> = (config) =>
  prerecordedJobOf(fieldsOf(config))
    ? 'This change would give your commands other input, and a recorded job cannot run them again.'
    : undefined
