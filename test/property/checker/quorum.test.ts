/** @module-tag slow */
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { narratedQuorumProtocol } from '../../../src/narration/quorum/protocol.ts'
import { type Document, read } from '../../support/scenarios.ts'
import { compareSearches } from './compareSearches.ts'

const PROPERTIES = narratedQuorumProtocol.suite.properties.map(({ name }) => name)
const NODES = ['N1', 'N2', 'N3']

const put = (client: string, value: string, more: Document = {}): Document => ({
  do: 'put',
  client,
  key: 'k',
  value,
  ...more,
})
const get = (client: string, more: Document = {}): Document => ({ do: 'get', client, key: 'k', ...more })

/** Builds a scenario in which the first `n` nodes store the key. */
function scenarioOf(n: number, config: Document, actions: readonly Document[], more: Document = {}) {
  const nodes = NODES.slice(0, n)
  const document = { lab: 'quorum', title: 'Test', config: { nodes, n, placement: { k: nodes }, ...config }, actions }
  return read({ schema: 'clusterscope/1', ...document, ...more })
}

const rarely = <V>(values: readonly V[], usual: V): fc.Arbitrary<V> =>
  fc.oneof({ weight: 2, arbitrary: fc.constant(usual) }, fc.constantFrom(...values))

const OPERATIONS = [
  [put('alice', '1'), get('bob')],
  [put('alice', '1'), get('alice')],
  [put('alice', '1'), get('bob', { from: ['N1'] }), get('bob', { from: ['N2'] })],
  [put('alice', '1', { w: 'ONE' }), get('bob'), get('bob', { r: 'ONE' })],
  [put('alice', '1'), put('alice', '2'), get('alice')],
  [put('alice', '1'), put('bob', '2'), get('bob')],
  [{ do: 'clockSkew', node: 'bob', ms: -500 }, put('alice', '1'), put('bob', '2'), get('bob')],
]

const FAULTS = [
  [],
  [{ do: 'refuse', node: 'N2' }],
  [{ do: 'wipe', node: 'N1' }],
  [
    { do: 'crash', node: 'N2' },
    { do: 'recover', node: 'N2' },
  ],
  [{ do: 'partition', groups: [['alice', 'N1'], ['N2']] }, { do: 'heal' }],
  [{ do: 'antiEntropy', node: 'N1', with: 'N2' }],
  [{ do: 'advance', seconds: 1 }],
]

const searches = fc.integer({ min: 2, max: 3 }).chain((n) =>
  fc.record({
    n: fc.constant(n),
    config: fc.record({
      w: fc.integer({ min: 1, max: n }),
      r: fc.integer({ min: 1, max: n }),
      read: rarely(['asyncRepair', 'blockingRepair', 'writeBack'], 'none'),
      versions: rarely(['vectorClock'], 'timestamp'),
      unreachable: rarely(['answerLocal'], 'refuse'),
    }),
    operations: fc.constantFrom(...OPERATIONS),
    faults: fc.constantFrom(...FAULTS),
    code: rarely<Document>(
      [
        { without: ['write.if'] },
        { without: ['get.acks'] },
        { without: ['get.repair'] },
        { instead: { 'put.wait': 'oneLess' } },
        { instead: { 'get.wait': 'oneLess' } },
        { instead: { 'get.return': 'first' } },
      ],
      {},
    ),
    bounds: rarely<Document>([{ losses: 1 }, { duplicates: 1 }, { crashes: 1 }, { timeouts: 1 }], {}),
    property: fc.constantFrom<string | undefined>(...PROPERTIES, 'Linearizable', 'ReplicasAgree', undefined),
    step: rarely([1, 2, 3, 4, 6, 8], 0),
  }),
)

describe('the reduced search of the quorum lab', () => {
  it('gives the verdict of the plain search on random scenarios', { tags: ['slow'] }, async () => {
    const outcomes = new Set<string>()
    await fc.assert(
      fc.property(searches, ({ n, config, operations, faults, code, bounds, property, step }) => {
        const scenario = scenarioOf(n, config, [...operations, ...faults], code)
        const options = { step, bounds: { ...bounds, states: 2500 }, ...(property && { property }) }
        outcomes.add(compareSearches(narratedQuorumProtocol, scenario, options).plain.outcome)
      }),
      { numRuns: 60 },
    )
    expect([...outcomes]).toEqual(expect.arrayContaining(['holds', 'violated']))
  })

  it('gives the verdict of the plain search when each get or put is checked alone', { tags: ['slow'] }, async () => {
    const level = rarely(['ONE', 'ALL'], undefined)
    const puts = fc.record({ client: rarely(['carol'], 'alice'), w: level })
    const gets = fc.record({ client: rarely(['alice'], 'bob'), r: level, from: rarely([['N1'], ['N2']], undefined) })
    const withoutGaps = (fields: Document): Document => JSON.parse(JSON.stringify(fields))
    const cases = fc.record({
      config: fc.record({
        w: fc.integer({ min: 1, max: 2 }),
        r: fc.integer({ min: 1, max: 2 }),
        read: rarely(['writeBack', 'blockingRepair'], 'none'),
        versions: rarely(['vectorClock'], 'timestamp'),
        unreachable: rarely(['answerLocal'], 'refuse'),
      }),
      writes: fc.array(puts, { minLength: 1, maxLength: 2 }),
      reads: fc.array(gets, { minLength: 1, maxLength: 2 }),
      faults: fc.constantFrom(...FAULTS),
      code: rarely<Document>([{ instead: { 'put.wait': 'oneLess' } }], {}),
      property: fc.constantFrom('SetsOverlap', 'SetsOverlap', 'EveryPutOnWReplicas', 'FreshReads', 'NoInventedValues'),
      step: rarely([1, 2, 3, 5], 0),
    })
    const outcomes = new Set<string>()
    await fc.assert(
      fc.property(cases, ({ config, writes, reads, faults, code, property, step }) => {
        const operations = [0, 1].flatMap((i) => [
          ...(writes[i] ? [put('alice', `${i}`, withoutGaps(i === 0 ? { w: writes[i].w } : writes[i]))] : []),
          ...(reads[i] ? [get('bob', withoutGaps(reads[i]))] : []),
        ])
        const scenario = scenarioOf(2, config, [...faults.slice(0, 1), ...operations, ...faults.slice(1)], code)
        const options = { property, step, bounds: { states: 5000 } }
        outcomes.add(compareSearches(narratedQuorumProtocol, scenario, options).plain.outcome)
      }),
      { numRuns: 60 },
    )
    expect([...outcomes]).toEqual(expect.arrayContaining(['holds', 'violated']))
  })

  const ONE_PUT = [put('alice', '1'), get('alice')]
  const TWO_PUTS = [put('alice', '1'), put('alice', '2'), get('alice')]
  const TWO_WRITERS = [put('bob', '1'), put('alice', '2'), get('alice')]
  const TWO_GETS = [put('alice', '1'), get('bob'), get('bob')]
  const WIPE = { do: 'wipe', node: 'N1' }
  const SKEW = { do: 'clockSkew', node: 'alice', ms: -500 }
  const PARTITION = { do: 'partition', groups: [['alice', 'N1'], ['N2']] }
  const LOCAL = { w: 2, r: 2, unreachable: 'answerLocal' }
  const NO_CHECK = { without: ['write.if'] }
  const WEAK_PUT = put('alice', '1', { w: 'ONE' })
  const readFrom = (replica: string): Document[] => [WEAK_PUT, put('alice', '2'), get('bob', { from: [replica] })]

  // Each violation is hidden if a rule is applied outside its conditions.
  it.for<[string, string, Document, Document[], Document?, number?]>([
    ['W + R = N', 'SetsOverlap', { w: 1, r: 1 }, ONE_PUT],
    ['a get with its own R', 'SetsOverlap', { w: 1, r: 2 }, [put('alice', '1'), get('alice', { r: 'ONE' })]],
    ['an earlier put that misses N1', 'SetsOverlap', { w: 2, r: 1 }, readFrom('N1')],
    ['an earlier put that misses N2', 'SetsOverlap', { w: 2, r: 1 }, readFrom('N2')],
    ['a weak first get', 'SetsOverlap', { w: 1, r: 2 }, [WEAK_PUT, get('bob', { r: 'ONE' }), get('bob')]],
    ['two equal gets', 'FreshReads', { w: 1, r: 1 }, TWO_GETS],
    ['equal gets of a writer', 'FreshReads', { w: 2, r: 1 }, [WEAK_PUT, get('alice'), put('alice', '2'), get('alice')]],
    ['a lost disk', 'EveryPutOnWReplicas', { w: 2, r: 1 }, [...ONE_PUT, WIPE]],
    ['local answers', 'EveryPutOnWReplicas', LOCAL, [...ONE_PUT, PARTITION]],
    ['one ack too few', 'EveryPutOnWReplicas', { w: 2, r: 1 }, ONE_PUT, { instead: { 'put.wait': 'oneLess' } }],
    ['no version check', 'ReplicasAgree', { w: 1, r: 2 }, TWO_PUTS, NO_CHECK],
    ['a refused write', 'ReplicasAgree', { w: 1, r: 2 }, [...ONE_PUT, { do: 'refuse', node: 'N2' }]],
    ['a new value before an old value', 'Linearizable', { w: 2, r: 1 }, TWO_GETS],
    ['W + R = N', 'FreshReads', { w: 1, r: 1 }, TWO_PUTS],
    ['a lost disk', 'FreshReads', { w: 2, r: 1 }, [...ONE_PUT, WIPE]],
    ['no version check', 'FreshReads', { w: 1, r: 2 }, TWO_PUTS, NO_CHECK],
    ['the first response', 'FreshReads', { w: 1, r: 2 }, ONE_PUT, { instead: { 'get.return': 'first' } }],
    ['clock skew', 'FreshReads', { w: 2, r: 2 }, [SKEW, ...TWO_WRITERS]],
    ['equal timestamps', 'FreshReads', { w: 2, r: 2 }, TWO_WRITERS, {}, 1],
  ])('finds that with %s, %s is violated', { tags: ['slow'] }, ([, property, config, actions, code, step = 0]) => {
    const scenario = scenarioOf(2, config, actions, code)
    expect(compareSearches(narratedQuorumProtocol, scenario, { property, step }).plain.outcome).toBe('violated')
  })

  it('tries every order of the responses that are already in flight', { tags: ['slow'] }, () => {
    const scenario = scenarioOf(
      2,
      { w: 1, r: 1 },
      ONE_PUT.with(1, get('alice', { at_ms: 50 })).concat({ do: 'refuse', node: 'N2', at_step: 0 }),
    )
    for (let step = 0; step < 12; step++)
      compareSearches(narratedQuorumProtocol, scenario, { property: 'FreshReads', step })
  })
})
