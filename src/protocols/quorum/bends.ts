import type { Bend } from '../../engine/scenario/bends.ts'

/** Lines of quorum consensus that can be left out or have another form. What then breaks is for the explorer to find. */
export const bends: readonly Bend[] = [
  { line: 'put.wait', instead: { oneLess: 'wait for W − 1 acks' } },
  { line: 'get.wait', instead: { oneLess: 'wait for R − 1 responses' } },
  { line: 'get.return', instead: { first: 'return the first response' } },
  { line: 'get.repair', canGo: true },
  { line: 'get.acks', canGo: true },
  { line: 'write.if', canGo: true },
]
