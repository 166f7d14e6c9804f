import { describe, expect, test } from 'vitest'
import { RandomStream } from '../../../../src/engine/kernel/random.ts'
import { initialRingIdentifiers } from '../../../../src/protocols/chord/initialNodes.ts'
import { hashNameToId } from '../../../../src/protocols/dht/nameHashing.ts'
import {
  chordDocument,
  chordResult,
  chordScenario,
  type Document,
  validationErrors,
} from '../../../support/scenarios.ts'
import { validationErrorPaths } from '../../../support/validationErrorPaths.ts'

const validationErrorsFor = (config: Document) => validationErrors(chordDocument([], { config }))

describe('Chord scenario validation', () => {
  const cases: readonly (readonly [what: string, config: Document, path: string])[] = [
    ['more replicas than an owner has successors', { replicas: 3 }, 'config.replicas'],
    ['virtual nodes of listed identifiers', { virtualNodes: 2 }, 'config.virtualNodes'],
    ['the corrected version with one successor', { variant: 'corrected' }, 'config.successors'],
    ['a state for an unknown node', { state: { 5: { successors: [8] } } }, 'config.state.5'],
    [
      'a state with a successor list that is too long',
      { state: { 8: { successors: [15, 20] } } },
      'config.state.8.successors',
    ],
    ['a joined node that is not listed', { joinedNode: 5 }, 'config.joinedNode'],
    ['a joined node without a ring', { nodes: [8], joinedNode: 8 }, 'config.joinedNode'],
    ['a pointer outside the ring', { state: { 8: { successors: [64] } } }, 'config.state.8.successors[0]'],
    [
      'an interval with reversed bounds',
      { maintenance: { stabilize_ms: { min: 9, max: 3 } } },
      'config.maintenance.stabilize_ms',
    ],
    ['more virtual nodes than identifiers', { nodes: { count: 40 }, virtualNodes: 2 }, 'config.nodes.count'],
  ]

  test.each(cases)('rejects %s', (_, config, path) => {
    expect(validationErrorPaths(chordDocument([], { config }))).toContain(path)
    expect(validationErrorsFor(config)).toMatchSnapshot()
  })

  test('`state` sets the initial pointers of individual nodes', () => {
    const state = { 58: { successors: [4, 8], predecessor: 35 }, 4: { successors: [8] } }
    const { node } = chordResult(chordScenario([], { config: { successors: 2, state } }))
    expect(node(58)).toMatchObject({ successor: 4, predecessor: 35, successors: [4, 8] })
    expect(node(4)).toMatchObject({ successor: 8, predecessor: null, successors: [8] })
    expect(node(8)).toMatchObject({ successor: 15, predecessor: 4, successors: [15, 20] })
  })
})

describe('identifiers from SHA-1 (Stoica et al. 2003, section IV-B)', () => {
  test('an identifier is the leading bits of the digest: sha1("abc") begins with a9993e36 (FIPS 180)', () => {
    expect(hashNameToId('abc', 32)).toBe(0xa9993e36)
    expect(hashNameToId('abc', 6)).toBe(0xa9993e36 >>> 26)
  })

  test('each machine gets one identifier per virtual node', () => {
    const random = () => new RandomStream(1, 'workload')
    const nodes = { count: 10, placement: 'hash' } as const
    const one = initialRingIdentifiers({ bits: 32, nodes }, random())
    const four = initialRingIdentifiers({ bits: 32, nodes, virtualNodes: 4 }, random())
    expect([one.length, four.length]).toEqual([10, 40])
    expect(one.every((id) => four.includes(id))).toBe(true)
    expect(four).toContain(hashNameToId('node 3/2', 32))
  })
})

describe('large rings', () => {
  test('in a ring of 20,000 nodes, a lookup with fingers takes at most 16 hops and its result is checked', {
    tags: ['slow'],
  }, () => {
    const { operations } = chordResult(
      chordScenario([{ do: 'lookup', from: 0, key: 123_456_789 }], {
        config: { bits: 32, nodes: { count: 20_000, placement: 'even' }, routing: 'finger' },
      }),
    )
    expect(operations).toMatchObject([{ ok: true }])
    expect(operations[0]?.hops).toBeLessThanOrEqual(16)
  })

  test('a successor-only path is truncated after 1,024 nodes, but all of its hops are counted', {
    tags: ['slow'],
  }, () => {
    const { operations } = chordResult(
      chordScenario([{ do: 'lookup', from: 0, key: 2998 }], {
        config: { bits: 12, nodes: Array.from({ length: 1500 }, (_, i) => 2 * i) },
      }),
    )
    expect(operations[0]).toMatchObject({ owner: 2998, hops: 1499, ok: true })
    expect(operations[0]?.path).toHaveLength(1025)
  })
})
