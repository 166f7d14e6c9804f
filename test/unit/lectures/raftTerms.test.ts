// The lectures do not cover Raft, so these terms come from the paper (Ongaro and Ousterhout 2014) and the dissertation.
import { expect, test } from 'vitest'
import { publicScenarioNames, publicText } from '../../support/scenarios.ts'

const TERMS = [
  'leader',
  'follower',
  'candidate',
  'term',
  'majority',
  'election timeout',
  'heartbeat',
  'split vote',
  'replicated log',
  'state machine',
  'RequestVote',
  'AppendEntries',
  'InstallSnapshot',
  'commitIndex',
  'nextIndex',
  'up-to-date',
  'no-op',
  'election safety',
  'leader completeness',
  'state machine safety',
  'joint consensus',
  'log compaction',
  'sequence number',
  'pre-vote',
  'read index',
]

test('the headlines of the Raft lab use the terms of the paper', () => {
  const headlines = publicScenarioNames
    .filter((name) => name.startsWith('raft-'))
    .flatMap((name) => JSON.parse(publicText(name)).beats ?? [])
    .map(({ claim }) => claim.replaceAll('*', '').toLowerCase())
  expect(TERMS.filter((term) => !headlines.some((headline) => headline.includes(term.toLowerCase())))).toEqual([])
})
