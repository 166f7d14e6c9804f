import { expect, test } from 'vitest'
import { publicScenarioNames, publicText } from '../../support/scenarios.ts'

/** CS162 lecture 24, slides 3 to 5. */
const QUORUM_SLIDES = [
  'quorum consensus',
  'replica set',
  'put()',
  'get()',
  'acknowledgment',
  'response',
  'W + R > N',
  'W + R > N + 1',
]
/** The Edinburgh lecture on cloud computing, slides on replication and CAP. */
const CAP_SLIDES = ['CAP', 'consistency', 'availability', 'partition tolerance', 'stale', 'leader']
/** Standard terms that the slides omit. */
const STANDARD = [
  'write quorum',
  'read quorum',
  'stale read',
  'network partition',
  'read repair',
  'sloppy quorum',
  'hinted handoff',
  'vector clock',
  'Merkle tree',
  'anti-entropy',
  'linearizable',
  'eventual consistency',
  'lost update',
]

test('every term of the topic appears in the headline of a key step', () => {
  const headlines = publicScenarioNames
    .filter((name) => name.startsWith('quorum-'))
    .flatMap((name): { claim: string }[] => JSON.parse(publicText(name)).beats ?? [])
    .map(({ claim }) => claim.replaceAll('*', '').toLowerCase())
  const missing = [...QUORUM_SLIDES, ...CAP_SLIDES, ...STANDARD].filter(
    (term) => !headlines.some((headline) => headline.includes(term.toLowerCase())),
  )
  expect(missing).toEqual([])
})
