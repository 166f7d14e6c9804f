import type { Sentence } from '../engine/record/stepNote.ts'
import { say } from './sentence.ts'

/** A template tag that explains a step with only a sentence. It names no pseudocode line and no sent message. */
export const explanation = (...template: Parameters<typeof say>): { says: Sentence } => ({ says: say(...template) })

/** The remedy for work that a network partition blocks. */
export const HEAL_NETWORK_REMEDY = { label: 'Heal the network', actions: [{ do: 'heal' }] } as const
