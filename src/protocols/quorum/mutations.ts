import type { CodeMutation } from '../../engine/scenario/codeMutations.ts'

/**
 * The lines of quorum consensus that the user can disable or replace. The model checker can then find the resulting
 * violations.
 */
export const quorumMutations: readonly CodeMutation[] = [
  { line: 'put.wait', instead: { oneLess: 'wait for W − 1 acks' } },
  { line: 'get.wait', instead: { oneLess: 'wait for R − 1 responses' } },
  { line: 'get.return', instead: { first: 'return the first response' } },
  { line: 'get.repair', canDisable: true },
  { line: 'get.acks', canDisable: true },
  { line: 'write.if', canDisable: true },
]
