import type { CodeMutation } from '../../engine/scenario/codeMutations.ts'

/**
 * The lines of Chord's pseudocode that the user can disable or replace. The model checker finds what breaks as a
 * result.
 */
export const chordMutations: readonly CodeMutation[] = [
  // If the successor's predecessor is the node itself, this mutation makes the node its own successor, forming a
  // separate ring.
  { line: 'stabilize.if', instead: { withSelf: 'if x ∈ [n, succ)' } },
  { line: 'stabilize.adopt', canDisable: true },
  { line: 'stabilize.notify', canDisable: true },
  { line: 'notify.if', instead: { nilOnly: 'if pred = nil' } },
  { line: 'notify.transfer', canDisable: true },
  { line: 'check.nil', canDisable: true },
  { line: 'left.successor', canDisable: true },
  { line: 'rectify.query', canDisable: true },
]
