import type { StepExplanation } from '../../../engine/kernel/role.ts'
import type { DhtId } from '../../dht/identifiers.ts'

/**
 * An explanation of a step that uses the finger table. Views read the fields below instead of parsing the text in
 * `value`, because that text may be reworded.
 */
export interface FingerTableExplanation extends StepExplanation {
  /** The index of the finger that the node looks up or selects. */
  readonly fingerIndex?: number
  /** A node that `closest_preceding_node(key)` considers as the next hop. */
  readonly candidate?: { readonly node: DhtId; readonly key: DhtId; readonly isDead: boolean }
  /** The interval in which the candidate must lie, such as "(80, 42)". */
  readonly interval?: string
}

/** Lets an explanation carry the extra fields of a `FingerTableExplanation`. */
export const asFingerTableExplanation = (note: FingerTableExplanation): StepExplanation => note
