import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { createModelCheckQuery } from '../../../../src/engine/checker/createQuery.ts'
import { ModelChecker } from '../../../../src/engine/checker/modelChecker.ts'
import type { Scenario } from '../../../../src/engine/scenario/scenario.ts'
import { quorumProtocol } from '../../../../src/protocols/quorum/protocol.ts'
import { type Document, read } from '../../../support/scenarios.ts'

const check = (scenario: Scenario, property: string) =>
  new ModelChecker(
    createModelCheckQuery(quorumProtocol, scenario, 0, { property, bounds: { states: 50_000 } }),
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

// The verdicts are in the order of `PROPERTIES`. `too-large` marks a search that is too slow for the page.
test.for<[string, string]>([
  ['quorum-cap-stock', 'guaranteed guaranteed guaranteed violated guaranteed violated'],
  ['quorum-cap-views', 'violated violated violated violated guaranteed violated'],
  ['quorum-challenge-new-then-old', 'guaranteed guaranteed holds violated guaranteed holds'],
  ['quorum-challenge-old-value', 'guaranteed guaranteed holds holds guaranteed holds'],
  ['quorum-challenge-stale', 'guaranteed violated violated violated guaranteed holds'],
  ['quorum-leader-kept', 'holds violated holds holds holds holds'],
  ['quorum-leader-lost', 'holds violated violated violated holds violated'],
  ['quorum-lost-copy-overlap', 'violated guaranteed holds violated guaranteed violated'],
  ['quorum-lost-copy', 'violated guaranteed violated violated guaranteed violated'],
  ['quorum-lost-update', 'guaranteed guaranteed violated violated guaranteed holds'],
  ['quorum-merkle', 'guaranteed guaranteed guaranteed holds guaranteed violated'],
  ['quorum-n3-alone-nil', 'guaranteed violated violated violated guaranteed violated'],
  ['quorum-new-then-old', 'guaranteed guaranteed holds violated guaranteed holds'],
  ['quorum-new', 'guaranteed guaranteed holds holds guaranteed holds'],
  ['quorum-order-kept', 'guaranteed guaranteed holds violated guaranteed holds'],
  ['quorum-order-lost', 'violated guaranteed holds violated guaranteed violated'],
  ['quorum-overlap', 'guaranteed guaranteed guaranteed violated guaranteed violated'],
  ['quorum-put-at-3-get-at-3', 'guaranteed guaranteed holds holds guaranteed violated'],
  ['quorum-put-k14', 'guaranteed guaranteed holds violated guaranteed violated'],
  ['quorum-read-repair', 'guaranteed guaranteed holds violated guaranteed violated'],
  ['quorum-siblings', 'guaranteed guaranteed guaranteed too-large guaranteed holds'],
  ['quorum-sliders', 'guaranteed guaranteed holds holds guaranteed holds'],
  ['quorum-sloppy', 'violated violated violated violated guaranteed violated'],
  ['quorum-stale-read', 'guaranteed violated violated violated guaranteed holds'],
  ['quorum-write-back', 'guaranteed guaranteed holds holds guaranteed holds'],
])('every invariant of %s has its known verdict', { tags: ['slow'] }, ([lesson, verdicts]) => {
  const scenario = read(JSON.parse(readFileSync(`public/scenarios/${lesson}.json`, 'utf8')))
  for (const [i, expected] of verdicts.split(' ').entries()) {
    if (expected === 'too-large') continue
    const { outcome, guarantee } = check(scenario, PROPERTIES[i] as string)
    expect(guarantee === undefined ? outcome : 'guaranteed', PROPERTIES[i]).toBe(expected)
  }
})
