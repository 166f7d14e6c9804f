/** @module-tag slow */
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { createModelCheckQuery } from '../../../../src/engine/checker/createQuery.ts'
import { ModelChecker } from '../../../../src/engine/checker/modelChecker.ts'
import type { Scenario } from '../../../../src/engine/scenario/scenario.ts'
import { narratedQuorumProtocol } from '../../../../src/narration/quorum/protocol.ts'
import { type Document, read } from '../../../support/scenarios.ts'

const check = (scenario: Scenario, property: string) =>
  new ModelChecker(
    createModelCheckQuery(narratedQuorumProtocol, scenario, 0, { property, bounds: { states: 60_000 } }),
  ).search()

test.for<[string, Document[], number]>([
  ['one put', [], 600],
  ['two puts by one client', [{ do: 'put', client: 'x', key: 'k', value: '2' }], 5000],
  ['puts by two clients', [{ do: 'put', client: 'w', key: 'k', value: '2' }], 18_000],
])('write-back on named replicas is linearizable with two gets and %s', { tags: ['slow'] }, ([, more, maxStates]) => {
  const nodes = ['a', 'b', 'c']
  const scenario = read({
    schema: 'clusterscope/1',
    title: 'Named replicas',
    lab: 'quorum',
    config: { nodes, n: 3, w: 2, r: 2, read: 'writeBack', placement: { k: nodes } },
    actions: [
      { do: 'put', client: 'x', key: 'k', value: '1' },
      { at_ms: 1, do: 'get', client: 'y', key: 'k' },
      { do: 'get', client: 'z', key: 'k' },
      ...more,
    ],
  })
  const { outcome, states } = check(scenario, 'Linearizable')
  expect(outcome).toBe('holds')
  expect(states).toBeLessThan(maxStates)
})

const PROPERTIES = [
  'EveryPutOnWReplicas',
  'SetsOverlap',
  'FreshReads',
  'Linearizable',
  'NoInventedValues',
  'ReplicasAgree',
]

// The verdicts are in the order of `PROPERTIES`. `too-large` means no verdict within this test's state limit.
test.for<[string, string]>([
  ['quorum-cap-stock', 'holds too-large too-large violated too-large violated'],
  ['quorum-cap-views', 'violated violated violated violated too-large violated'],
  ['quorum-challenge-new-then-old', 'holds holds holds violated holds holds'],
  ['quorum-challenge-old-value', 'holds holds holds holds holds holds'],
  ['quorum-challenge-stale', 'holds violated violated violated holds holds'],
  ['quorum-leader-kept', 'holds violated holds holds holds holds'],
  ['quorum-leader-lost', 'holds violated violated violated holds violated'],
  ['quorum-lost-copy-overlap', 'violated holds holds violated holds violated'],
  ['quorum-lost-copy', 'violated holds violated violated holds violated'],
  ['quorum-lost-update', 'holds holds violated violated holds holds'],
  ['quorum-merkle', 'holds holds holds holds holds violated'],
  ['quorum-n3-alone-nil', 'holds violated violated violated holds violated'],
  ['quorum-new-then-old', 'holds holds holds violated holds holds'],
  ['quorum-new', 'holds holds holds holds holds holds'],
  ['quorum-order-kept', 'holds holds holds violated holds holds'],
  ['quorum-order-lost', 'violated holds holds violated holds violated'],
  ['quorum-overlap', 'holds holds holds violated holds violated'],
  ['quorum-put-at-3-get-at-3', 'holds holds holds holds holds violated'],
  ['quorum-put-k14', 'holds holds holds violated holds violated'],
  ['quorum-read-repair', 'holds holds holds violated holds violated'],
  ['quorum-siblings', 'holds too-large holds violated holds holds'],
  ['quorum-sliders', 'holds holds holds holds holds holds'],
  ['quorum-sloppy', 'violated violated violated violated too-large violated'],
  ['quorum-stale-read', 'holds violated violated violated holds holds'],
  ['quorum-write-back', 'holds holds holds holds holds holds'],
])('every invariant of %s has its known verdict', { tags: ['slow'] }, ([lesson, verdicts]) => {
  const scenario = read(JSON.parse(readFileSync(`public/scenarios/${lesson}.json`, 'utf8')))
  for (const [i, expected] of verdicts.split(' ').entries()) {
    if (expected === 'too-large') continue
    expect(check(scenario, PROPERTIES[i] as string).outcome, PROPERTIES[i]).toBe(expected)
  }
})
