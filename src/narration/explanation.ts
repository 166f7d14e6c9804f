import type { Sentence } from '../engine/record/stepNote.ts'
import { say } from './sentence.ts'

/** A template tag that explains a step with only a sentence. It names no pseudocode line and no sent message. */
export const explanation = (...template: Parameters<typeof say>): { says: Sentence } => ({ says: say(...template) })
