import type { CodeMutation } from '../../engine/scenario/codeMutations.ts'

const LINES = ['answer.hedge', 'answer.retry', 'answer.index', 'update.wait', 'ask.keep', 'put.keep', 'keep.if']

/** The lines that the user can disable. Disabling some makes pages incorrect, and disabling others makes them slow. */
export const tiersMutations: readonly CodeMutation[] = LINES.map((line) => ({ line, canDisable: true }))
