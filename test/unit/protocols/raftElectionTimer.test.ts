// Figure 2 of the Raft paper (Ongaro and Ousterhout 2014), "Rules for Servers": a follower becomes a candidate if its
// election timeout elapses without an AppendEntries from the current leader and without granting a vote.
import { expect, test } from 'vitest'
import { narratedRaftProtocol } from '../../../src/narration/raft/protocol.ts'
import { raftScenario } from '../../support/raft.ts'
import { recorded } from '../../support/scenarios.ts'

const TIMEOUT_MS = 150
const LATENCY_MS = 10
const REQUEST_AT_MS = 100

/** S1 asks S2 for its vote, but never sends a heartbeat, because it cannot get a majority of the five servers. */
function runElection(logs) {
  const scenario = raftScenario(
    { timeout_ms: TIMEOUT_MS, spread_ms: 0, logs },
    [
      ...['S3', 'S4', 'S5'].map((node) => ({ do: 'crash', node, at_ms: 0 })),
      { do: 'timeout', node: 'S1', at_ms: REQUEST_AT_MS },
      { do: 'crash', node: 'S1', at_ms: REQUEST_AT_MS + 3 * LATENCY_MS },
    ],
    { network: { latency_ms: LATENCY_MS }, until_ms: 400 },
  )
  const { messages, steps } = recorded(narratedRaftProtocol, scenario)
  return {
    reply: messages.find(({ from }) => from === 'S2')?.message,
    candidateAt_ms: steps.find(({ node, after }) => node === 'S2' && after?.role === 'candidate').time_us / 1000,
  }
}

test('Raft, figure 2: a server that grants a vote resets its election timer', () => {
  expect(runElection({})).toMatchObject({
    reply: { kind: 'vote', voteGranted: true },
    candidateAt_ms: REQUEST_AT_MS + LATENCY_MS + TIMEOUT_MS,
  })
})

test('Raft, figure 2: a server that refuses a vote does not reset its election timer', () => {
  expect(runElection({ S2: [1] })).toMatchObject({
    reply: { kind: 'vote', voteGranted: false },
    candidateAt_ms: TIMEOUT_MS,
  })
})
