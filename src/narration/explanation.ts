import type { Sentence } from '../engine/record/stepNote.ts'
import { say } from './sentence.ts'

/** A template tag for an explanation that is only a sentence, with no pseudocode line and no message. */
export const explanation = (...template: Parameters<typeof say>): { says: Sentence } => ({ says: say(...template) })
